//! Makes changes of shared state from values that people or models have typed.

use aegis_answers::shared::{SharedChangeRequest, SharedType};
use aegis_crypto::json::digits;

use crate::error::ClientError;
use crate::resources::drafts::DraftClient;

/// Adds a number or an item, depending on the object's type.
pub async fn addition(
    drafts: DraftClient<'_>,
    name: &str,
    value: &str,
    kind: Option<SharedType>,
) -> Result<SharedChangeRequest, ClientError> {
    let mut change = SharedChangeRequest { r#type: kind, ..SharedChangeRequest::default() };
    let kind = match kind {
        Some(kind) => Some(kind),
        None => match drafts.read_shared(name).await {
            Err(ClientError::Refused(problem)) if problem.status == 404 => {
                return Err(ClientError::Untyped(Box::new(ClientError::Refused(problem))));
            }
            object => object?.r#type.known(),
        },
    };
    match kind {
        Some(SharedType::GCounter | SharedType::PnCounter) => {
            let step = value.parse().map_err(|_| ClientError::NotAddable("a counter takes a whole number"))?;
            change.increment = Some(step);
        }
        Some(SharedType::OrSet) => change.add = Some(value.to_owned()),
        _ => {
            return Err(ClientError::NotAddable("`add` is for counters and sets; write a register with `set`"));
        }
    }
    Ok(change)
}

pub fn assignment(value: &str) -> SharedChangeRequest {
    SharedChangeRequest {
        r#type: Some(SharedType::LwwRegister),
        set: Some(serde_json::from_str(&digits::wrap(value, digits::is_rounded)).unwrap_or_else(|_| value.into())),
        ..SharedChangeRequest::default()
    }
}
