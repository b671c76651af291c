//! A count as one bar, for lists. The sentence beside it has the result.

use aegis_answers::proposals::Proposal;
use askama::Template;
use askama::filters::HtmlSafe;

use super::count::VoteCount;
use crate::chart::ratio;

#[derive(Template)]
#[template(
    ext = "html",
    source = r#"{% if !self.0.is_empty() %}<svg class="bar-chart shares" viewBox="0 0 100 4" preserveAspectRatio="none" aria-hidden="true">
{%- for part in self.0 %}<rect class="{{ part.class }}" x="{{ "{:.1}"|format(part.x) }}" width="{{ "{:.1}"|format(part.width) }}" height="4"/>{% endfor %}</svg>{% endif %}"#
)]
pub(super) struct CountBar(Vec<BarPart>);

impl HtmlSafe for CountBar {}

struct BarPart {
    class: &'static str,
    x: f64,
    width: f64,
}

impl CountBar {
    pub(super) fn of(proposal: &Proposal, count: Option<&VoteCount>) -> Self {
        let heads = proposal.state.votes.heads;
        let parts = match proposal.options().is_empty() {
            _ if proposal.state.hidden => Vec::new(),
            true => {
                let sides = [("won", heads.r#for), ("out", heads.against), ("lost", heads.abstain)];
                sides.map(|(class, heads)| (class, ratio(heads.into(), 1))).into()
            }
            false => {
                let mut votes = count.map(VoteCount::votes_of_options).unwrap_or_default();
                votes.sort_by(|one, other| other.total_cmp(one));
                let elected = std::iter::repeat_n("won", proposal.state.elected.len());
                elected.chain(std::iter::repeat("lost")).zip(votes).collect()
            }
        };
        let (total, mut x) = (parts.iter().map(|(_, votes)| votes).sum::<f64>(), 0.0);
        let parts = parts.into_iter().filter(|(_, votes)| *votes > 0.0).map(|(class, votes)| {
            let part = BarPart { class, x, width: votes / total * 100.0 };
            x += part.width;
            part
        });
        Self(parts.collect())
    }
}
