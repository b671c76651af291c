//! The options of a vote, as people type them.

use aegis_answers::plain;
use aegis_answers::proposals::{DocumentOption, ProposalDraft};
use aegis_ledger::OptionId;

/// An id or a label, and its cost.
#[derive(Clone, Debug)]
pub struct TypedOption {
    pub name: String,
    cost: Option<u64>,
}

impl TypedOption {
    pub fn new(name: &str, cost: Option<u64>) -> Result<Self, String> {
        match name.trim() {
            "" => Err("an option cannot be empty".to_owned()),
            name => Ok(Self { name: name.to_owned(), cost }),
        }
    }

    fn as_id(&self) -> Option<DocumentOption> {
        let id: OptionId = self.name.parse().ok()?;
        Some(match self.cost {
            Some(cost) => DocumentOption::Costly { cost, id },
            None => DocumentOption::Named(id),
        })
    }
}

/// Adds options with their names as ids. If a name cannot be an id, all names become labels.
pub fn add_options(draft: &mut ProposalDraft, options: &[TypedOption]) -> Result<(), String> {
    match options.iter().map(TypedOption::as_id).collect() {
        Some(ids) => draft.options = ids,
        None => add_labelled(draft, options)?,
    }
    Ok(())
}

/// The ledger refuses an id that repeats, but does not look at labels.
pub fn add_labelled(draft: &mut ProposalDraft, options: &[TypedOption]) -> Result<(), String> {
    let has_labels = |content: &serde_json::Value| content.get("alternatives").is_some();
    if !options.is_empty() && draft.content.as_ref().is_some_and(has_labels) {
        return Err("--content has labels in `alternatives` already, so the options must be ids".to_owned());
    }
    for (place, option) in options.iter().enumerate() {
        if options[..place].iter().any(|other| other.name == option.name) {
            return Err(plain(&format!("the option “{}” is named twice", option.name)));
        }
        draft.add_option(&option.name, option.cost);
    }
    Ok(())
}
