//! Searches files for a text, also where they are compressed with zstd.

use std::fs;
use std::io::{self, ErrorKind, Read as _};
use std::path::{Path, PathBuf};

use memchr::memmem;

const ZSTD_MAGIC: [u8; 4] = [0x28, 0xb5, 0x2f, 0xfd];

/// Returns the paths of the files at or below `path` that contain a text, one on each line.
pub fn files_with(path: &Path, text: &str) -> String {
    let has_text = |bytes: &[u8]| memmem::find(bytes, text.as_bytes()).is_some();
    let is_found = |file: &PathBuf| {
        let content = unless_deleted(fs::read(file)).unwrap_or_default();
        has_text(&content) || has_text(&decompress(&content))
    };
    let found = files(path).into_iter().filter(is_found);
    found.map(|file| format!("{}\n", file.display())).collect()
}

/// Returns the compressed parts of the files at or below `path` in clear.
pub fn decompressed(path: &Path) -> Vec<u8> {
    let contents = files(path)
        .into_iter()
        .filter_map(|file| unless_deleted(fs::read(file)));
    contents.flat_map(|content| decompress(&content)).collect()
}

/// The blocks of table files and the chunks of snapshots are whole frames.
fn decompress(content: &[u8]) -> Vec<u8> {
    let mut clear = Vec::new();
    for at in memmem::find_iter(content, &ZSTD_MAGIC) {
        let decoder = zstd::Decoder::with_buffer(&content[at..]).unwrap();
        // Other data can contain the magic number too.
        decoder.single_frame().read_to_end(&mut clear).ok();
    }
    clear
}

fn files(path: &Path) -> Vec<PathBuf> {
    if !path.is_dir() {
        return Vec::from_iter(path.is_file().then(|| path.to_owned()));
    }
    let entries = unless_deleted(fs::read_dir(path)).into_iter().flatten();
    entries
        .flat_map(|entry| files(&entry.unwrap().path()))
        .collect()
}

/// A running node may delete files at any time.
fn unless_deleted<T>(read: io::Result<T>) -> Option<T> {
    match read {
        Err(error) if error.kind() == ErrorKind::NotFound => None,
        read => Some(read.unwrap()),
    }
}
