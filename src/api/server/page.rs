//! Pages of lists. A page with large items has fewer of them.

use aegis_ledger::ArchiveError;
use serde::Serialize;

use super::query::{Cursor, encode};

/// A page ends with the item that brings it to this size, in bytes.
const PAGE_BYTES_MAX: usize = 1024 * 1024;

/// A page of a list.
pub(crate) struct ListPage<B> {
    pub(crate) items: Vec<B>,
    pub(crate) next_cursor: Option<String>,
}

impl<B: Serialize> ListPage<B> {
    /// Renders the items of a page. `next` is the position at which the next page begins if all items fit. `render`
    /// returns an item's position in the list and its body.
    pub(crate) fn fill<T, C: Cursor>(
        found: impl IntoIterator<Item = T>,
        mut next: Option<C>,
        mut render: impl FnMut(T) -> Result<(C, B), ArchiveError>,
    ) -> Result<Self, ArchiveError> {
        let (mut items, mut bytes, mut last) = (Vec::new(), 0, None);
        for item in found {
            if bytes >= PAGE_BYTES_MAX {
                next = last;
                break;
            }
            let (position, body) = render(item)?;
            let json = serde_json::to_vec(&body).expect("answers have only text keys");
            bytes += json.len();
            last = Some(position);
            items.push(body);
        }
        Ok(Self { items, next_cursor: next.as_ref().map(encode) })
    }
}

#[cfg(test)]
mod tests {
    use aegis_ledger::ProposalNo;

    use super::*;

    fn render(lens: &[usize], next: Option<u64>) -> (usize, Option<String>) {
        let items = (1..).zip(lens);
        let part = ListPage::fill(items, next.map(ProposalNo), |(no, len)| Ok((ProposalNo(no), "x".repeat(*len))));
        let part = part.unwrap();
        (part.items.len(), part.next_cursor)
    }

    #[test]
    fn a_page_ends_with_the_item_that_reaches_the_limit() {
        let after = |no| Some(encode(&ProposalNo(no)));
        assert_eq!(render(&[], None), (0, None));
        assert_eq!(render(&[1, 1], None), (2, None));
        assert_eq!(render(&[1, 1], Some(7)), (2, after(7)));
        assert_eq!(render(&[PAGE_BYTES_MAX; 3], None), (1, after(1)));
        assert_eq!(render(&[PAGE_BYTES_MAX / 2; 3], Some(7)), (2, after(2)));
        assert_eq!(render(&[1, PAGE_BYTES_MAX], Some(7)), (2, after(7)));
        assert_eq!(render(&[PAGE_BYTES_MAX], None), (1, None));
    }
}
