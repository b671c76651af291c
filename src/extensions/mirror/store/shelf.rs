//! Records with numbers, each in a file of its own.

use std::marker::PhantomData;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::disk::{self, FileResult, Incoming};

/// Each subfolder has a range of this many numbers, so that going through them in order needs little memory.
const NUMBERS_PER_FOLDER: u64 = 1_000;
const EXTENSION: &str = ".json";

#[derive(Debug)]
pub(crate) struct Shelf<T> {
    root: Arc<Path>,
    pub(super) incoming: Incoming,
    records: PhantomData<fn() -> T>,
}

impl<T> Clone for Shelf<T> {
    fn clone(&self) -> Self {
        Self::new(&self.root, self.incoming.clone())
    }
}

impl<T> Shelf<T> {
    pub(crate) fn new(root: &Path, incoming: Incoming) -> Self {
        Self { root: root.into(), incoming, records: PhantomData }
    }

    /// The path of a record, or of a file beside it that has another `extension`.
    pub(crate) fn path(&self, number: u64, extension: &str) -> PathBuf {
        let folder = number / NUMBERS_PER_FOLDER;
        self.root.join(format!("{folder}/{number}{extension}"))
    }

    pub(crate) fn remove(&self, number: u64) -> FileResult<()> {
        self.incoming.remove(&self.path(number, EXTENSION))
    }

    pub(crate) fn ascending(&self) -> FileResult<ShelfNumbers> {
        ShelfNumbers::new(&self.root, None)
    }

    /// The numbers up to `highest`, beginning with the highest.
    pub(crate) fn descending(&self, highest: u64) -> FileResult<ShelfNumbers> {
        ShelfNumbers::new(&self.root, Some(highest))
    }
}

impl<T: Serialize + DeserializeOwned> Shelf<T> {
    pub(crate) fn get(&self, number: u64) -> FileResult<Option<T>> {
        self.incoming.read_json(&self.path(number, EXTENSION))
    }

    pub(crate) fn put(&self, number: u64, record: &T) -> FileResult<()> {
        let path = self.path(number, EXTENSION);
        self.incoming.write_json(&path, record)
    }
}

/// The numbers of a shelf's records. It reads one subfolder at a time.
pub(crate) struct ShelfNumbers {
    root: Arc<Path>,
    /// The highest number, if the order is descending.
    down_from: Option<u64>,
    /// The next one is the last of each list.
    folders: Vec<u64>,
    numbers: Vec<u64>,
}

impl ShelfNumbers {
    fn new(root: &Arc<Path>, down_from: Option<u64>) -> FileResult<Self> {
        let highest_folder = down_from.map(|number| number / NUMBERS_PER_FOLDER);
        Ok(Self {
            folders: numbers_in(root, "", highest_folder)?,
            root: Arc::clone(root),
            down_from,
            numbers: Vec::new(),
        })
    }

    /// Returns the next number, if there is one and it meets the condition.
    pub(crate) fn next_if(&mut self, wanted: impl FnOnce(u64) -> bool) -> FileResult<Option<u64>> {
        while self.numbers.is_empty()
            && let Some(folder) = self.folders.pop()
        {
            let folder = self.root.join(folder.to_string());
            self.numbers = numbers_in(&folder, EXTENSION, self.down_from)?;
        }
        Ok(self.numbers.pop_if(|number| wanted(*number)))
    }

    /// Returns the next numbers, at most `count`; `None` at the end.
    pub(crate) fn next_batch(&mut self, count: usize) -> FileResult<Option<Vec<u64>>> {
        let numbers = self.take(count).collect::<FileResult<Vec<_>>>()?;
        Ok(Some(numbers).filter(|numbers| !numbers.is_empty()))
    }
}

impl Iterator for ShelfNumbers {
    type Item = FileResult<u64>;

    fn next(&mut self) -> Option<Self::Item> {
        self.next_if(|_| true).transpose()
    }
}

/// The numbers that are the names in a folder, sorted for `pop`.
fn numbers_in(folder: &Path, extension: &str, down_from: Option<u64>) -> FileResult<Vec<u64>> {
    let names = disk::names_in(folder)?;
    let mut numbers: Vec<u64> = names.iter().filter_map(|name| name.strip_suffix(extension)?.parse().ok()).collect();
    numbers.sort_unstable();
    match down_from {
        Some(highest) => numbers.retain(|number| *number <= highest),
        None => numbers.reverse(),
    }
    Ok(numbers)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_in_order_across_folders() {
        let folder = tempfile::tempdir().unwrap();
        let incoming = Incoming::open(&folder.path().join("incoming")).unwrap();
        let shelf = Shelf::<u64>::new(&folder.path().join("shelf"), incoming);
        let all = |numbers: FileResult<ShelfNumbers>| -> Vec<u64> { numbers.unwrap().map(Result::unwrap).collect() };
        assert_eq!(all(shelf.ascending()), [0; 0]);
        for number in [10_000, 2, 999, u64::MAX, 1_000, 10, 5_000] {
            shelf.put(number, &(number / 2)).unwrap();
        }
        shelf.remove(5_000).unwrap();
        std::fs::write(shelf.path(3, ".bundle.json"), "").unwrap();
        assert_eq!(all(shelf.ascending()), [2, 10, 999, 1_000, 10_000, u64::MAX]);
        assert_eq!(all(shelf.descending(9_999)), [1_000, 999, 10, 2]);
        assert_eq!(all(shelf.descending(998)), [10, 2]);
        assert_eq!(shelf.get(10).unwrap(), Some(5));
        assert_eq!(shelf.get(5_000).unwrap(), None);
    }
}
