//! Reads the answers of nodes as the types of their paths.

use std::ops::Deref;

use aegis_answers::{Page, Raw, Target};
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;

use crate::error::ClientError;
use crate::nodes::{AnswerStream, Client, NodeAnswer};

type ItemsAndCursor<T> = (Vec<T>, Option<String>);

/// A parsed answer. It dereferences to its value.
#[derive(Clone, Debug)]
pub struct Answer<A> {
    pub value: A,
    /// The bytes as the node has sent them, with the fields that this version does not know.
    pub raw: NodeAnswer,
}

impl<A> Deref for Answer<A> {
    type Target = A;

    fn deref(&self) -> &A {
        &self.value
    }
}

impl<A: DeserializeOwned> Answer<A> {
    pub(crate) fn parse(raw: NodeAnswer) -> Result<Self, ClientError> {
        let value = raw.read()?;
        Ok(Self { value, raw })
    }
}

impl<P: Page> Answer<P> {
    /// The items of the page as the node has sent them.
    pub fn raw_items(&self) -> Result<Vec<Box<RawValue>>, ClientError> {
        Ok(self.raw.part(P::ITEMS)?.items)
    }
}

impl Client {
    /// Sends a `GET` request.
    pub async fn read<A: DeserializeOwned>(&self, target: &Target<A>) -> Result<Answer<A>, ClientError> {
        Answer::parse(self.fetch(target).await?)
    }

    /// Sends a `GET` request, and does not parse the answer.
    pub async fn fetch<A>(&self, target: &Target<A>) -> Result<NodeAnswer, ClientError> {
        self.get(target.as_str()).await
    }

    /// Sends a `GET` request, and returns the answer piece by piece.
    pub async fn download(&self, target: &Target<Raw>) -> Result<AnswerStream, ClientError> {
        self.stream(target.as_str()).await
    }

    /// Reads all pages of a list.
    pub async fn read_all<P: Page + DeserializeOwned>(&self, list: &Target<P>) -> Result<Vec<P::Item>, ClientError> {
        self.each_page(list, |answer| Ok(answer.read::<P>()?.into_parts())).await
    }

    /// Reads all pages of a list. Returns the items as the node has sent them.
    pub async fn fetch_all<P: Page>(&self, list: &Target<P>) -> Result<Vec<Box<RawValue>>, ClientError> {
        self.each_page(list, |answer| {
            let page = answer.part(P::ITEMS)?;
            Ok((page.items, page.next_cursor))
        })
        .await
    }

    /// Collects the items that `split` finds in each page, and follows the cursor that it returns.
    async fn each_page<P, T>(
        &self,
        list: &Target<P>,
        split: fn(NodeAnswer) -> Result<ItemsAndCursor<T>, ClientError>,
    ) -> Result<Vec<T>, ClientError> {
        let (mut items, mut next) = (Vec::new(), list.clone());
        loop {
            let (page, cursor) = split(self.fetch(&next).await?)?;
            items.extend(page);
            match cursor {
                Some(cursor) => next = list.clone().with("cursor", cursor),
                None => return Ok(items),
            }
        }
    }
}
