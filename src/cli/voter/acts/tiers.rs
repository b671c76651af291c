//! Tiers on the command line: how they are typed, and `aegis policy tiers`.

use aegis_answers::proposals::{parse_share, ratio_of};
use aegis_client::Client;
use aegis_explain::time::duration;
use aegis_ledger::Tier;

use super::parse_category;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

pub(super) const HELP: &str = "Amounts from the lowest up, each with the category that greater amounts need, like \
    1000=significant,50000=critical. 50000=critical+1/10 also needs --absent 1/10. With --rule, each has a number of \
    approvals, like 500=2,10000=3";

/// Parses a tier like `500=2`, `1000=significant` or `50000=critical+1/10`.
pub(super) fn parse(text: &str) -> Result<Tier, String> {
    let tier = text.split_once('=').and_then(|(over, needs)| {
        let (needs, absent) = match needs.split_once('+') {
            Some((needs, share)) => (needs, Some(ratio_of(&parse_share(share)?)?)),
            None => (needs, None),
        };
        let tier = Tier {
            over: over.trim().parse().ok()?,
            category: parse_category(needs.trim()).ok(),
            absent,
            need: needs.trim().parse().ok().filter(|_| absent.is_none()),
        };
        (tier.category.is_some() || tier.need.is_some()).then_some(tier)
    });
    tier.ok_or_else(|| {
        "write each tier like 1000=significant, 50000=critical+1/10 or 500=2, without separators in the amount"
            .to_owned()
    })
}

pub(crate) async fn list(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let answer = client.tiers().await?;
    if context.wants_json() {
        return context.console.json_answer(&answer.raw);
    }
    if answer.sets.is_empty() {
        let note = "no tiers are set; to set some, see: aegis policy set-tiers --help";
        context.console.note(note);
        return Ok(());
    }
    let mut table = TextTable::new(&["TIERS", "FIELD", "WINDOW", ">OVER", "NEEDS"]);
    for set in &answer.sets {
        let window = set.window_s.map(|seconds| duration(seconds.into()));
        let (field, window) = (plain(&set.field.to_string()), window.unwrap_or_default());
        for tier in &set.tiers {
            let needs = match (tier.need.zip(set.rule.as_ref()), tier.category, &tier.absent) {
                (Some((need, rule)), ..) => format!("{need} to approve under the rule {rule}"),
                (None, Some(category), None) => category.as_str().to_owned(),
                (None, Some(category), Some(absent)) => {
                    format!("{}, with --absent {absent}", category.as_str())
                }
                (None, None, _) => String::new(),
            };
            table.row(&[&set.name, &field, &window, &tier.over, &needs]);
        }
    }
    context.console.line(table);
    for set in answer.sets.iter().filter(|set| set.requires_open_votes) {
        context.console.line(format_args!("a vote in a tier of {} cannot be secret", set.name));
    }
    Ok(())
}
