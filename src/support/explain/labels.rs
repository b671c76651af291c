//! The labels by which people know the options of a vote.

use aegis_answers::proposals::{DocumentOption, ProposalCore};
use serde::Deserialize;
use serde_json::value::RawValue;
use unicode_normalization::UnicodeNormalization as _;

/// The options of a proposal, in the author's order. Their labels are in `content.alternatives` of the document.
#[derive(Clone, Debug, Default)]
pub struct OptionLabels(Vec<LabelledOption>);

#[derive(Clone, Debug)]
struct LabelledOption {
    id: String,
    label: Option<String>,
    /// Whether the label is blank, or could be taken for the label or the id of another option.
    is_misleading: bool,
}

impl OptionLabels {
    pub fn of(proposal: &ProposalCore) -> Self {
        Self::new(proposal.options(), &proposal.content)
    }

    /// Reads the text of a document. One that cannot be read has no labels.
    pub fn of_document(document: &[u8]) -> Self {
        #[derive(Deserialize)]
        struct Offer {
            options: Vec<DocumentOption>,
            content: Box<RawValue>,
        }
        let offer = serde_json::from_slice::<Offer>(document).ok();
        offer.map_or_else(Self::default, |it| Self::new(&it.options, &it.content))
    }

    fn new(options: &[DocumentOption], content: &RawValue) -> Self {
        #[derive(Deserialize)]
        struct Labels {
            alternatives: Vec<String>,
        }
        let labels = serde_json::from_str::<Labels>(content.get()).ok().map(|labels| labels.alternatives);
        let labels = labels.filter(|labels| labels.len() == options.len()).unwrap_or_default();
        let folded = options.iter().zip(&labels);
        let folded: Vec<_> = folded.map(|(option, label)| [fold(option.id()), fold(label)]).collect();
        let is_misleading = |place: usize| {
            folded.get(place).is_some_and(|[_, own]| {
                let mut others = folded.iter().enumerate();
                own.is_empty() || others.any(|(other, words)| other != place && words.contains(own))
            })
        };
        let options = options.iter().enumerate();
        let options = options.map(|(place, option)| LabelledOption {
            id: option.id().to_owned(),
            label: labels.get(place).cloned(),
            is_misleading: is_misleading(place),
        });
        Self(options.collect())
    }

    /// Whether the options have labels beside their ids.
    pub fn has_labels(&self) -> bool {
        self.0.iter().any(|option| option.label.is_some())
    }

    /// The label of an option as the author wrote it.
    pub fn label(&self, id: &str) -> Option<&str> {
        self.option(id)?.label.as_deref()
    }

    /// The name under which an option is shown: its label, or else its id. Ballots and results contain only ids, so a
    /// misleading label is followed by its id.
    pub fn name(&self, id: &str) -> String {
        match self.option(id).map(|it| (&it.label, it.is_misleading)) {
            Some((Some(label), false)) => label.clone(),
            Some((Some(label), true)) => format!("{label} ({id})"),
            _ => id.to_owned(),
        }
    }

    /// The names of several options.
    pub fn names<T: AsRef<str>>(&self, ids: impl IntoIterator<Item = T>) -> Vec<String> {
        ids.into_iter().map(|id| self.name(id.as_ref())).collect()
    }

    /// The ids, in the author's order.
    pub fn ids(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|option| option.id.as_str())
    }

    /// Finds the id of the option that somebody has typed: by its id, or by the name under which it is shown, in any
    /// case. Returns `None` unless exactly one option fits.
    pub fn find(&self, typed: &str) -> Option<&str> {
        if let Some(option) = self.option(typed.trim()) {
            return Some(&option.id);
        }
        let typed = fold(typed);
        let mut fitting = self.ids().filter(|id| fold(&self.name(id)) == typed);
        fitting.next().filter(|_| fitting.next().is_none())
    }

    fn option(&self, id: &str) -> Option<&LabelledOption> {
        self.0.iter().find(|option| option.id == id)
    }
}

/// Removes the differences that readers overlook: case, white space, and how an accent is encoded.
fn fold(text: &str) -> String {
    let letters = text.nfkc().filter(|char| !char.is_whitespace());
    letters.flat_map(char::to_lowercase).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn labels(labels: &Value) -> OptionLabels {
        let document = json!({"options": ["a", "b"], "content": {"alternatives": labels}});
        OptionLabels::of_document(document.to_string().as_bytes())
    }

    #[test]
    fn an_author_cannot_disguise_an_option_as_another() {
        for (given, expected) in [
            (json!(["Tea", "Cocoa"]), ["Tea", "Cocoa"]),
            (json!(["Tea", " tea"]), ["Tea (a)", " tea (b)"]),
            (json!(["Zoë", "Zoe\u{308}"]), ["Zoë (a)", "Zoe\u{308} (b)"]),
            (json!(["B", "A"]), ["B (a)", "A (b)"]),
            (json!(["", "Tea"]), [" (a)", "Tea"]),
            (json!([1, "Tea"]), ["a", "b"]),
            (json!(["Tea"]), ["a", "b"]),
        ] {
            assert_eq!(labels(&given).names(["a", "b"]), expected);
        }
    }

    #[test]
    fn an_option_is_found_only_if_no_other_could_be_meant() {
        let people = labels(&json!(["Arm, Ada", "Müller"]));
        for (typed, expected) in
            [("a", Some("a")), ("arm,ada", Some("a")), ("MU\u{308}LLER", Some("b")), ("Muller", None), ("Arm", None)]
        {
            assert_eq!(people.find(typed), expected, "{typed}");
        }
        let twins = labels(&json!(["Tea", "tea"]));
        assert_eq!([twins.find("Tea"), twins.find("tea (b)")], [None, Some("b")]);
        assert_eq!(labels(&json!(["b", "a"])).find("a"), Some("a"));
    }
}
