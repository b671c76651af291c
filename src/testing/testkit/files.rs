//! Finds the project's files, and searches files for a text, also where they are compressed with zstd.

use std::fs;
use std::io::{self, ErrorKind, Read as _};
use std::path::{Path, PathBuf};

use memchr::memmem;

const ZSTD_MAGIC: [u8; 4] = [0x28, 0xb5, 0x2f, 0xfd];
const ATTEMPTS: usize = 100;

/// Returns a file of the project. A test runs in the folder of its crate, but may have been compiled in another copy of the
/// project.
pub fn project(path: &str) -> PathBuf {
    let folder = std::env::current_dir().unwrap();
    folder.ancestors().find(|it| it.join("Cargo.lock").exists()).unwrap().join(path)
}

/// Returns the paths of the files at or below `path` that contain a text, one on each line.
pub fn files_with(path: &Path, text: &str) -> String {
    let has_text = |bytes: &[u8]| memmem::find(bytes, text.as_bytes()).is_some();
    let found = files(path).into_iter().filter(|(_, content)| has_text(content) || has_text(&decompress(content)));
    found.map(|(file, _)| format!("{}\n", file.display())).collect()
}

/// Returns the compressed parts of the files at or below `path` in clear.
pub fn decompressed(path: &Path) -> Vec<u8> {
    let files = files(path).into_iter();
    files.flat_map(|(_, content)| decompress(&content)).collect()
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

/// Reads everything again if a file disappears meanwhile: a compaction may have moved its content to a new file.
fn files(path: &Path) -> Vec<(PathBuf, Vec<u8>)> {
    for _ in 0..ATTEMPTS {
        let mut files = Vec::new();
        match read_into(&mut files, path) {
            Ok(()) => return files,
            Err(_) if !path.exists() => return Vec::new(),
            Err(error) => assert_eq!(error.kind(), ErrorKind::NotFound, "{path:?}: {error}"),
        }
    }
    panic!("files keep disappearing from {path:?}");
}

fn read_into(files: &mut Vec<(PathBuf, Vec<u8>)>, path: &Path) -> io::Result<()> {
    let kind = fs::metadata(path)?;
    if kind.is_dir() {
        for entry in fs::read_dir(path)? {
            read_into(files, &entry?.path())?;
        }
    } else if kind.is_file() {
        files.push((path.to_owned(), fs::read(path)?));
    }
    Ok(())
}
