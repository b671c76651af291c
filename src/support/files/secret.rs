//! Files with secrets, and who may read them.
//!
//! A secret belongs to its owner alone (0600). Three cases are let through besides, because the programs that
//! provide the file cannot do otherwise:
//! - an orchestrator mounts it read-only for the group of a container (0440);
//! - systemd puts a credential into `$CREDENTIALS_DIRECTORY`, and gives the service access by an access control list,
//!   which the mode shows as rights of the group (0440);
//! - a program that renews certificates writes their keys for the group of the services that use them (0640).

use std::env;
use std::fs::{self, DirBuilder, File, Metadata, OpenOptions, Permissions};
use std::io::{self, Read as _, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, MetadataExt as _, OpenOptionsExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};

use aegis_crypto::SecretKey;
use aegis_crypto::key::PemError;
use rustix::process::{getegid, geteuid, getgroups};
use tempfile::NamedTempFile;
use zeroize::Zeroizing;

use crate::text;

/// Permissions of a secret file and of a folder that holds some.
pub const FILE_MODE: u32 = 0o600;
/// Permissions of a file that everyone may read.
pub const PUBLIC_MODE: u32 = 0o644;
const FOLDER_MODE: u32 = 0o700;
/// Permissions of a secret that an orchestrator mounts for a group, and of one that systemd passes to a service.
const MOUNTED_MODE: u32 = 0o440;
/// Permissions of a certificate's key that several services read.
const SHARED_MODE: u32 = 0o640;
/// The bits for everybody but the owner.
const OTHERS_MASK: u32 = 0o077;
/// The variable with the folder of the credentials that systemd passes to a service.
const CREDENTIALS_VARIABLE: &str = "CREDENTIALS_DIRECTORY";
/// The longest secret file, in bytes. A large demonstration keeps the keys of all its members in one file.
const BYTES_MAX: u64 = 1 << 20;

/// A secret file could not be read or created.
#[derive(Debug, thiserror::Error)]
pub enum SecretError {
    /// The file cannot be read.
    #[error("cannot read {}", path.display())]
    Read {
        path: PathBuf,
        /// The error of the operating system.
        source: io::Error,
    },
    /// Other users may read or change the file.
    #[error(
        "{} has mode {mode:04o}, so other users may read it; run: chmod 600 {}{}",
        path.display(), path.display(), mount_advice()
    )]
    TooOpen {
        path: PathBuf,
        /// The file's permissions.
        mode: u32,
    },
    /// The file is longer than any secret.
    #[error("{} is too long for a secret file: it has more than {BYTES_MAX} bytes", path.display())]
    TooLong { path: PathBuf },
    /// The file does not hold a private key.
    #[error("{} holds no private key", path.display())]
    Key {
        path: PathBuf,
        /// The reason why it is not a key.
        source: PemError,
    },
    /// The file or folder exists already.
    #[error("{} exists already and is never overwritten; remove it or choose another path", path.display())]
    Exists {
        /// The file or folder.
        path: PathBuf,
    },
    /// The file or folder cannot be created.
    #[error("cannot create {}", path.display())]
    Create {
        /// The file or folder.
        path: PathBuf,
        /// The error of the operating system.
        source: io::Error,
    },
}

fn mount_advice() -> &'static str {
    match env::var_os("KUBERNETES_SERVICE_HOST") {
        Some(_) => "; if it comes from a Secret, set `defaultMode: 0440` and the pod's `fsGroup`",
        None => "",
    }
}

/// Reads a secret, unless other users may read it too. White space and invisible characters around it are left out.
pub fn read(path: &Path) -> Result<Zeroizing<String>, SecretError> {
    let is_padding = |char: char| char.is_whitespace() || text::is_invisible(char);
    Ok(Zeroizing::new(read_lines(path)?.trim_matches(is_padding).to_owned()))
}

/// Like [`read`], but the lines keep their numbers.
pub fn read_lines(path: &Path) -> Result<Zeroizing<String>, SecretError> {
    decoded(path, &read_where(path, is_private)?)
}

/// Reads the private key of a certificate. Unlike other secrets it may be readable for a group of this process.
pub fn read_certificate_key(path: &Path) -> Result<Zeroizing<String>, SecretError> {
    let is_safe = |path: &Path, metadata: &Metadata| {
        is_private(path, metadata) || (mode(metadata) == SHARED_MODE && is_for_our_group(metadata))
    };
    decoded(path, &read_where(path, is_safe)?)
}

fn read_where(path: &Path, is_safe: impl FnOnce(&Path, &Metadata) -> bool) -> Result<Zeroizing<Vec<u8>>, SecretError> {
    let unreadable = |source| SecretError::Read { path: path.to_owned(), source };
    let file = File::open(path).map_err(unreadable)?;
    // The permissions are read from the open file, since its path may lead to another file by now.
    let metadata = file.metadata().map_err(unreadable)?;
    if !is_safe(path, &metadata) {
        return Err(SecretError::TooOpen { path: path.to_owned(), mode: mode(&metadata) });
    }
    if metadata.len() > BYTES_MAX {
        return Err(SecretError::TooLong { path: path.to_owned() });
    }
    // A buffer that grows would leave parts of the secret in memory, so it has room for everything at once.
    let capacity = usize::try_from(metadata.len()).unwrap_or(0).saturating_add(1);
    let mut bytes = Zeroizing::new(Vec::with_capacity(capacity));
    file.take(BYTES_MAX).read_to_end(&mut bytes).map_err(unreadable)?;
    Ok(bytes)
}

fn decoded(path: &Path, bytes: &[u8]) -> Result<Zeroizing<String>, SecretError> {
    let text = text::decode(bytes, None).map(Zeroizing::new);
    text.map_err(|error| SecretError::Read { path: path.to_owned(), source: error.into() })
}

/// Reads a secret like [`read`]; `None` if there is no such file.
pub fn read_if_there(path: &Path) -> Result<Option<Zeroizing<String>>, SecretError> {
    match read(path) {
        Err(SecretError::Read { source, .. }) if source.kind() == io::ErrorKind::NotFound => Ok(None),
        read => read.map(Some),
    }
}

fn mode(metadata: &Metadata) -> u32 {
    metadata.permissions().mode() & 0o7777
}

/// Returns true if a file's permissions keep a secret from other users.
fn is_private(path: &Path, metadata: &Metadata) -> bool {
    let mode = mode(metadata);
    mode & OTHERS_MASK == 0 || (mode == MOUNTED_MODE && (is_for_our_group(metadata) || is_credential(path, metadata)))
}

/// Returns true if this process's user or root owns the file.
fn is_ours(metadata: &Metadata) -> bool {
    let owner = metadata.uid();
    owner == 0 || owner == geteuid().as_raw()
}

/// Returns true if this process belongs to the file's group, and its user or root owns the file.
fn is_for_our_group(metadata: &Metadata) -> bool {
    let group = metadata.gid();
    let is_member = || {
        let others = getgroups().unwrap_or_default();
        group == getegid().as_raw() || others.iter().any(|other| other.as_raw() == group)
    };
    is_ours(metadata) && is_member()
}

/// Returns true if systemd passed the file to this service as a credential.
fn is_credential(path: &Path, metadata: &Metadata) -> bool {
    let Some(folder) = env::var_os(CREDENTIALS_VARIABLE) else {
        return false;
    };
    let found = (fs::canonicalize(path), fs::canonicalize(folder));
    matches!(found, (Ok(path), Ok(folder)) if path.parent() == Some(&folder)) && is_ours(metadata)
}

/// Reads a private key in PEM or DER.
pub fn read_key(path: &Path) -> Result<SecretKey, SecretError> {
    let bytes = read_where(path, is_private)?;
    let key = SecretKey::from_file(decoded(path, &bytes).as_ref().map_or(&bytes, |text| text.as_bytes()));
    key.map_err(|source| SecretError::Key { path: path.to_owned(), source })
}

/// Creates a durable file that only its owner may read. Nothing is overwritten.
/// Fails if it exists already or cannot be written.
pub fn create(path: &Path, secret: &str) -> Result<(), SecretError> {
    write_new(path, secret.as_bytes(), FILE_MODE)
}

/// Creates or replaces a file that only its owner may read. Readers see the old content or the new one, never a part.
pub fn replace(path: &Path, text: &str) -> Result<(), SecretError> {
    replace_with(path, text, FILE_MODE)
}

/// Creates or replaces a file that everyone may read, like [`replace`].
pub fn replace_public(path: &Path, text: impl AsRef<[u8]>) -> Result<(), SecretError> {
    replace_with(path, text, PUBLIC_MODE)
}

fn replace_with(path: &Path, text: impl AsRef<[u8]>, mode: u32) -> Result<(), SecretError> {
    let write = || {
        let mut file = NamedTempFile::new_in(parent(path))?;
        file.write_all(text.as_ref())?;
        file.as_file().set_permissions(Permissions::from_mode(mode))?;
        persist(file, path)
    };
    write().map_err(|source| creation(path, source))
}

/// Gives a new file its name, and makes both durable. It replaces an older file of this name.
pub fn persist(file: NamedTempFile, path: &Path) -> io::Result<()> {
    file.as_file().sync_all()?;
    file.persist(path)?;
    sync_parent(path)
}

/// The folder of a file.
pub fn parent(path: &Path) -> &Path {
    match path.parent() {
        Some(folder) if folder != Path::new("") => folder,
        _ => Path::new("."),
    }
}

/// Makes a file's name durable. Syncing the file itself keeps only its content.
pub fn sync_parent(path: &Path) -> io::Result<()> {
    File::open(parent(path))?.sync_all()
}

/// Creates a durable file that everyone may read. Nothing is overwritten.
pub fn create_public(path: &Path, text: &[u8]) -> Result<(), SecretError> {
    write_new(path, text, PUBLIC_MODE)
}

fn write_new(path: &Path, bytes: &[u8], mode: u32) -> Result<(), SecretError> {
    let write = || {
        let mut file = OpenOptions::new().write(true).create_new(true).mode(mode).open(path)?;
        file.write_all(bytes)?;
        file.sync_all()?;
        sync_parent(path)
    };
    write().map_err(|source| creation(path, source))
}

/// Creates a folder that only its owner may enter.
/// Fails if it exists already or cannot be created.
pub fn create_folder(path: &Path) -> Result<(), SecretError> {
    let made = DirBuilder::new().mode(FOLDER_MODE).create(path);
    made.and_then(|()| sync_parent(path)).map_err(|source| creation(path, source))
}

fn creation(path: &Path, source: io::Error) -> SecretError {
    let path = path.to_owned();
    match source.kind() {
        io::ErrorKind::AlreadyExists => SecretError::Exists { path },
        _ => SecretError::Create { path, source },
    }
}

#[cfg(test)]
mod tests {
    use std::fs::{Permissions, metadata, set_permissions};

    use super::*;

    #[test]
    fn a_secret_file_is_readable_only_by_its_owner() {
        let folder = tempfile::tempdir().unwrap();
        let keys = folder.path().join("keys");
        create_folder(&keys).unwrap();
        let path = keys.join("token");
        create(&path, "s3cret").unwrap();
        let mode = |path: &Path| metadata(path).unwrap().permissions().mode() & 0o777;
        assert_eq!((mode(&keys), mode(&path)), (0o700, 0o600));
        assert_eq!(*read(&path).unwrap(), "s3cret");
        assert!(matches!(create(&path, ""), Err(SecretError::Exists { .. })));
        assert!(matches!(create_folder(&keys), Err(SecretError::Exists { .. })));

        for wider in [0o640, 0o604, 0o660, 0o777] {
            set_permissions(&path, Permissions::from_mode(wider)).unwrap();
            let error = read(&path).unwrap_err().to_string();
            assert!(error.contains(&format!("{wider:04o}")), "{error}");
            assert!(error.contains("chmod 600"), "{error}");
        }
        // An orchestrator mounts a secret for the group of a container with mode 0440.
        for narrow in [0o400, 0o440] {
            set_permissions(&path, Permissions::from_mode(narrow)).unwrap();
            assert!(read(&path).is_ok(), "{narrow:o}");
        }
    }

    #[test]
    fn the_services_group_may_read_a_certificates_key() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key.pem");
        create(&path, "key").unwrap();
        for (mode, is_read) in [(0o600, true), (0o640, true), (0o660, false), (0o644, false)] {
            set_permissions(&path, Permissions::from_mode(mode)).unwrap();
            assert_eq!(read_certificate_key(&path).is_ok(), is_read, "{mode:o}");
        }
    }

    fn saved(folder: &Path, content: &[u8]) -> PathBuf {
        let path = folder.join("secret");
        replace_with(&path, content, FILE_MODE).unwrap();
        path
    }

    fn as_editors_save(text: &str) -> Vec<Vec<u8>> {
        let texts = [
            format!("{text}\n\n"),
            format!("\u{feff}{text}\r\n"),
            format!("\n \t{text}\u{a0}\u{200b}"),
            text.replace('\n', "  \r\n"),
        ];
        let units = Vec::from_iter(texts[1].encode_utf16());
        let wide = [u16::to_le_bytes, u16::to_be_bytes].map(|bytes| units.iter().copied().flat_map(bytes).collect());
        texts.into_iter().map(String::into_bytes).chain(wide).collect()
    }

    #[test]
    fn a_token_is_the_same_however_it_was_saved() {
        let folder = tempfile::tempdir().unwrap();
        for content in as_editors_save("aegis_7_s3cret") {
            assert_eq!(*read(&saved(folder.path(), &content)).unwrap(), "aegis_7_s3cret", "{content:?}");
        }
    }

    #[test]
    fn every_form_of_a_key_that_openssl_reads_is_read() {
        let (folder, key) = (tempfile::tempdir().unwrap(), SecretKey::from_seed(&[7; 32]));
        let pem = key.to_pem().to_string();
        let line = pem.lines().nth(1).unwrap();
        let texts = [
            format!(
                "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\nBag Attributes\n{pem}ED25519 Private-Key:\n"
            ),
            pem.replace(line, &format!("  {}\n{} {}", &line[..10], &line[10..40], &line[40..])),
            pem.replace("PRIVATE", "EC PRIVATE"),
            format!("{pem}{}", *SecretKey::from_seed(&[8; 32]).to_pem()),
        ];
        let fields = [b"\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20".as_slice(), &[7; 32]].concat();
        let binaries = [
            [b"Schl\xfcssel\n".as_slice(), pem.as_bytes(), b""],
            [b"\x30\x2e", &fields, b"\n"],
            [b"\x30\x30", &fields, b"\xa0\x00"],
            [b"\x30\x80", &fields, b"\0\0"],
        ];
        let all = as_editors_save(&pem).into_iter().chain(texts.map(String::into_bytes));
        for content in all.chain(binaries.map(|parts| parts.concat())) {
            let read = read_key(&saved(folder.path(), &content)).map(|read| read.public());
            assert_eq!(read.ok(), Some(key.public()), "{}", String::from_utf8_lossy(&content));
        }
    }

    #[test]
    fn a_saved_key_can_be_read_back() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key.pem");
        let key = SecretKey::generate().unwrap();
        create(&path, &key.to_pem()).unwrap();
        assert_eq!(read_key(&path).unwrap().public(), key.public());

        let other = folder.path().join("other");
        create(&other, "no key").unwrap();
        assert!(matches!(read_key(&other), Err(SecretError::Key { .. })));
        let error = read_key(&folder.path().join("none")).unwrap_err();
        assert!(matches!(error, SecretError::Read { .. }));
    }
}
