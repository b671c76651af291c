//! A list with all its pages, from which a command renders both its table and its JSON.

use std::collections::BTreeMap;

use aegis_answers::{Page, Target};
use aegis_client::Client;
use serde::de::DeserializeOwned;
use serde::ser::SerializeMap as _;
use serde::{Serialize, Serializer};
use serde_json::value::RawValue;

use crate::terminal::failure::Failure;

/// It is serialised like an answer of the API that has no next page.
pub(crate) struct WholeList<P: Page> {
    /// The fields of the first page, beside its items and its cursor.
    others: BTreeMap<String, Box<RawValue>>,
    /// Each item, and its JSON as the node has sent it.
    items: Vec<(P::Item, Box<RawValue>)>,
}

impl<P: Page + DeserializeOwned> WholeList<P> {
    pub(crate) async fn read(client: &Client, list: &Target<P>) -> Result<Self, Failure> {
        let mut page = client.read(list).await?;
        let mut whole = Self { others: page.raw.read()?, items: Vec::new() };
        whole.others.retain(|name, _| ![P::ITEMS, "next_cursor"].contains(&name.as_str()));
        loop {
            let json = page.raw_items()?;
            let (items, cursor) = page.value.into_parts();
            whole.items.extend(items.into_iter().zip(json));
            match cursor {
                Some(cursor) => page = client.read(&list.clone().with("cursor", cursor)).await?,
                None => return Ok(whole),
            }
        }
    }

    pub(crate) fn items(&self) -> impl Iterator<Item = &P::Item> {
        self.items.iter().map(|(item, _)| item)
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    pub(crate) fn retain(&mut self, is_kept: impl Fn(&P::Item) -> bool) {
        self.items.retain(|(item, _)| is_kept(item));
    }
}

impl<P: Page> Serialize for WholeList<P> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry(P::ITEMS, &Vec::from_iter(self.items.iter().map(|(_, json)| json)))?;
        self.others.iter().try_for_each(|(name, value)| map.serialize_entry(name, value))?;
        map.serialize_entry("next_cursor", &())?;
        map.end()
    }
}
