//! `aegis results`: shows the votes and the outcome of proposals.

mod bodies;

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_answers::Extensible;
use aegis_answers::proposals::Proposal;
use aegis_answers::results::{OptionsResult, ProposalResults};
use aegis_answers::votes::VoteEntry;
use aegis_client::{Client, await_decision};
use aegis_explain::meeting::title_of;
use aegis_explain::results::{
    finality, given_keys, later_round, overruled, percent, quorum, rules_of_results, support, tie, void_count,
    why_left_out, withheld,
};
use aegis_explain::standing::HoldProgress;
use aegis_explain::time::{left, local};
use aegis_explain::{DocumentEffect, ElectionOutcome, OptionCount, OptionLabels, SECRET_VOTE, closed_round, sentence};
use aegis_language::Text;
use aegis_ledger::Method;
use aegis_ledger::Status;
use clap::Args;
use jiff::Timestamp;

use crate::connection::context::Context;
use crate::connection::electors::Electors;
use crate::terminal::console::{bar, plain};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::voter::sheet;

const BAR_CHARS: usize = 40;
/// The most voters that are listed because their ballots are left out.
const LEFT_OUT_SHOWN: usize = 20;

#[derive(Debug, Args)]
pub(crate) struct ResultsArgs {
    /// The proposals, like prop_17
    #[arg(required = true)]
    proposals: Vec<String>,
    /// Wait until each proposal is decided, and fail after --timeout (30 seconds by default)
    #[arg(long)]
    wait: bool,
}

/// The data of a result sheet.
struct ResultSheetData {
    results: ProposalResults,
    /// The full result, if the vote has options.
    options: Option<OptionsResult>,
    text: Proposal,
    electors: Electors,
    /// The voters whose ballots are left out, each with the reason.
    left_out: Vec<(String, Text)>,
    /// The ballots that bodies of a federation have cast, each with the body's name.
    bodies: Vec<(String, VoteEntry)>,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &ResultsArgs) -> Result<(), Failure> {
    let client = context.client()?;
    for (position, proposal) in args.proposals.iter().enumerate() {
        let timeout = context.global.timeout;
        if args.wait && !await_decision(&client, proposal, Duration::from_secs(timeout)).await? {
            let late = format_args!("{proposal} has no final result after {timeout} seconds");
            return Err(Failure::say(Exit::Failed, late)
                .advise(format_args!("`aegis results {proposal}` shows its state, and --timeout waits longer")));
        }
        let answer = client.results(proposal).await?;
        if context.wants_json() && answer.results.excluded == 0 {
            context.console.json_answer(&answer.raw)?;
            continue;
        }
        if position > 0 {
            context.console.line("");
        }
        let counted = ResultSheetData::fetch(&client, answer.value).await?;
        context.console.line(counted.render(Timestamp::now()));
        let left_out = BTreeMap::from_iter(counted.left_out.iter().map(|(voter, why)| (voter, why.to_string())));
        context.console.json_answer_with(&answer.raw, &serde_json::json!({"left_out": left_out}))?;
    }
    Ok(())
}

fn counts_heads(results: &ProposalResults) -> bool {
    let rule = results.rule.as_ref();
    rule.is_some_and(|it| !it.weighted && !matches!(it.method.known(), Some(Method::Quadratic | Method::KOfN)))
}

impl ResultSheetData {
    async fn fetch(client: &Client, results: ProposalResults) -> Result<Self, Failure> {
        let id = *results.proposal_id;
        let options = results.options_result().map_err(Failure::context("the node's answer"))?;
        let text = client.proposal(id).await?.value;
        let electors = Electors::fetch(client, &text).await?;
        let evidence = match results.results.excluded {
            0 => Vec::new(),
            _ => client.evidence(id).await?,
        };
        let evidence = evidence.into_iter();
        let excluding = evidence.filter(|piece| piece.excludes && piece.round == text.state.round);
        let left_out: BTreeMap<_, _> =
            excluding.map(|piece| (piece.agent.to_string(), why_left_out(&piece.kind))).collect();
        Ok(Self {
            bodies: bodies::fetch(client, &results).await?,
            results,
            options,
            text,
            electors,
            left_out: left_out.into_iter().collect(),
        })
    }

    fn render(&self, now: Timestamp) -> String {
        let (results, text) = (&self.results, &self.text);
        let count = &results.results;
        let stage = match (count.status.to_string(), &text.state.outcome) {
            (status, Some(outcome)) if outcome.to_string() != status => {
                format!("{status} (outcome: {outcome})")
            }
            (status, _) => status,
        };
        let head = format!("{}  {}\n{}", results.proposal_id, plain(&stage), plain(&title_of(text).to_string()));
        let counted = withheld(results).map(|why| why.to_string()).unwrap_or_else(|| match &self.options {
            Some(full) => between_options(full, results, text),
            None => sides(results).to_string(),
        });
        let details = [
            self.winner(),
            Some(quorum(results)),
            tie(results, text.state.outcome.as_ref().and_then(Extensible::known)),
            self.told_left_out(),
            given_keys(results).map(|text| text.to_string()),
            Some(self.rules()),
            counts_heads(results).then(|| "The vote counts heads, not weights.".to_owned()),
            overruled(results).map(|text| text.to_string()),
            Some(plain(&Text::paragraph(rules_of_results(results)).to_string())).filter(|rules| !rules.is_empty()),
            DocumentEffect::remark_of(text).map(|warning| warning.sentence().to_string()),
            HoldProgress::of(text, now).map(|hold| hold.in_local_time()),
            results.secret.then(|| format!("The vote is {SECRET_VOTE}.")),
            later_round(text).map(|why| why.sentence().to_string()),
            self.waits(now),
            finality(results, |at| Text::verbatim(local(at.timestamp()))).map(|text| text.to_string()),
        ];
        let details: Vec<String> = details.into_iter().flatten().collect();
        let bodies = bodies::table(&self.bodies, text).map_or_else(String::new, |table| format!("{table}\n\n"));
        format!("{head}\n\n{counted}\n\n{bodies}{}", details.join("\n"))
    }

    /// Names the only winner, and a tie that it has won. The count itself names the winners of other votes.
    fn winner(&self) -> Option<String> {
        let id = self.results.winner.as_ref()?;
        let name = OptionLabels::of(&self.text).name(id.as_str());
        let tie = ElectionOutcome::of(&self.text).and_then(|outcome| outcome.remark());
        let tie = tie.map_or_else(String::new, |tie| format!("\n{}", plain(&tie.to_string())));
        Some(format!("Winner: {}{tie}", plain(&name)))
    }

    /// The method, whether a certificate proves the result, and what `for` had to reach.
    fn rules(&self) -> String {
        let results = &self.results;
        let method = plain(&results.method.to_string());
        let decided = match self.text.status.known() {
            Some(Status::Draft | Status::Review | Status::Voting) => {
                format!("To be decided by {method}")
            }
            _ if results.hidden => format!("Decided by {method}"),
            _ if results.certified => format!("Decided by {method}, certified"),
            _ => format!("Decided by {method}, not certified"),
        };
        match support(results) {
            Some(support) => format!("{decided}: {support}."),
            None => format!("{decided}."),
        }
    }

    /// Says for whose votes a proposal waits and until when, or when it was closed.
    fn waits(&self, now: Timestamp) -> Option<String> {
        let text = &self.text;
        if let Some(closed) = text.state.secret_round.as_ref().and_then(closed_round) {
            return Some(sentence(&plain(&closed.to_string())));
        }
        let act = match text.status.known() {
            Some(Status::Voting) => {
                let deadline = text.state.voting_deadline?.timestamp();
                let until = format!("until {}, {}", local(deadline), left(deadline, now));
                return Some(match self.electors.awaited() {
                    Some(awaited) => format!("Waits for {awaited}, {until}."),
                    None => format!("Voting is open {until}."),
                });
            }
            Some(Status::Escalated) => "; it waits for the policy's arbiter (`aegis proposal arbitrate`)",
            Some(Status::Halted) => "; it waits for an administrator (`aegis proposal resume`)",
            Some(Status::Appealed) => "; it waits for its reviewers (`aegis proposal appeal decide`)",
            _ => "",
        };
        Some(format!("Closed {}{act}.", local(text.state.closed_at?.timestamp())))
    }

    fn told_left_out(&self) -> Option<String> {
        let excluded = self.results.results.excluded;
        if excluded == 0 {
            return None;
        }
        let voters = self.left_out.iter().take(LEFT_OUT_SHOWN);
        let voters = voters.map(|(voter, why)| format!("\n  {}: {why}", plain(voter)));
        let more = match self.left_out.len().saturating_sub(LEFT_OUT_SHOWN) {
            0 => String::new(),
            more => format!("\n  and {more} more"),
        };
        Some(format!("Ballots that count only for the quorum: {excluded}{}{more}", voters.collect::<String>()))
    }
}

fn between_options(full: &OptionsResult, results: &ProposalResults, text: &Proposal) -> String {
    let options = OptionLabels::of(text).names(full.rules.options.iter().map(|option| &option.id));
    let sheet = match OptionCount::of(results) {
        Ok(Some(count @ (OptionCount::Election(_) | OptionCount::Funded(_)))) if text.takes_ballots() => {
            let sheet = sheet::render(&count, &options);
            format!("If voting ended now, this would be the count:\n{sheet}")
        }
        Ok(Some(count)) => sheet::render(&count, &options),
        // A node may know a method that this client does not.
        _ => plain(&full.count.to_string()),
    };
    let sheet = match void_count(results) {
        Some(void) => format!("{void}\n{sheet}"),
        None => sheet,
    };
    match results.results.breakdown.abstain {
        0 => sheet,
        abstained => format!("{sheet}\n{abstained} abstained."),
    }
}

/// A table of the votes for and against, and of the abstentions.
fn sides(results: &ProposalResults) -> TextTable {
    let breakdown = results.results.breakdown;
    let shares = results.present.map_or(results.results.weighted_results, |it| it.shares);
    let heads = [breakdown.r#for, breakdown.against, breakdown.abstain];
    let total = results.present.map_or_else(|| heads.iter().sum(), |it| it.electors);
    let mut table = TextTable::new(&["", "", ">VOTES", ">SHARE"]);
    let shares = [shares.r#for, shares.against, shares.abstain].map(|share| percent(share.0));
    for ((name, votes), share) in ["for", "against", "abstain"].iter().zip(heads).zip(shares) {
        table.row(&[name, &bar(votes, total, BAR_CHARS), &votes, &share]);
    }
    table
}

#[cfg(test)]
mod tests;
