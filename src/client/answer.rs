//! Reads the answers of nodes as the types of their paths.

use std::ops::Deref;

use aegis_answers::{Page, Target};
use serde::de::DeserializeOwned;

use crate::error::ClientError;
use crate::nodes::{Client, NodeAnswer};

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

impl Client {
    /// Sends a `GET` request.
    pub async fn read<A: DeserializeOwned>(
        &self,
        target: &Target<A>,
    ) -> Result<Answer<A>, ClientError> {
        Answer::parse(self.get(target.as_str()).await?)
    }

    /// Reads all pages of a list.
    pub async fn read_all<P: Page + DeserializeOwned>(
        &self,
        list: &Target<P>,
    ) -> Result<Vec<P::Item>, ClientError> {
        let (mut items, mut next) = (Vec::new(), list.clone());
        loop {
            let (page, cursor) = self.read(&next).await?.value.into_parts();
            items.extend(page);
            match cursor {
                Some(cursor) => next = list.clone().with("cursor", cursor),
                None => return Ok(items),
            }
        }
    }
}
