//! Asks a model on the reader's side for a summary of the reasons. [`aegis_advice::summary`] checks its answers.

use std::time::Duration;

use aegis_advice::summary::{CheckedItems, GivenReason, ModelPrompt, ProposalText, SideReasons, SummaryPoint};
use aegis_answers::proposals::Proposal;
use aegis_answers::votes::{self, VoteEntry};
use aegis_client::Client;
use aegis_explain::advice::AdviceLine;
use aegis_ledger::{Choice, ProposalNo};
use serde::Serialize;
use serde_json::Value;

use crate::connection::chat::{ChatModel, ChatRequest, Completion, ModelError, ModelUnavailable, UnusableAnswer};
use crate::terminal::failure::{Exit, Failure};

/// The number of retries if the endpoint is busy.
const RETRIES: u32 = 2;
const PAUSE_MAX: Duration = Duration::from_secs(30);

#[derive(Debug, Serialize)]
pub(super) struct ReasonSummary {
    /// Why the reasons are not summarised.
    withheld: Option<&'static str>,
    r#for: SideSummary,
    against: SideSummary,
    questions: CheckedItems<String>,
}

#[derive(Debug, Default, Serialize)]
struct SideSummary {
    /// The number of voters who gave a reason, and the number of reasons that the model got.
    reasons: usize,
    sampled: usize,
    points: CheckedItems<SummaryPoint>,
}

impl ReasonSummary {
    pub(super) async fn make(client: &Client, model: &ChatModel, id: ProposalNo) -> Result<Self, Failure> {
        let proposal = client.proposal(id).await?;
        let withheld = withheld(&proposal);
        let votes = match withheld {
            Some(_) => Vec::new(),
            None => {
                let list = votes::CURRENT.of(id).largest_pages();
                client.read_all(&list).await?
            }
        };
        let text = ProposalText::new(&[
            &proposal.title,
            &proposal.description,
            proposal.justification.as_deref().unwrap_or_default(),
            Some(proposal.content.get()).filter(|it| *it != "{}").unwrap_or_default(),
        ]);
        let summary = async {
            let questions = |answer: &str| text.checked_questions(answer);
            Ok(Self {
                withheld,
                r#for: SideSummary::make(model, &text, Choice::For, &votes).await?,
                against: SideSummary::make(model, &text, Choice::Against, &votes).await?,
                questions: ask(model, &text.questions_prompt(), "list of questions", questions).await?,
            })
        };
        summary.await.map_err(failure)
    }

    pub(super) fn lines(&self) -> Vec<AdviceLine> {
        let mut lines = Vec::new();
        match self.withheld {
            Some(why) => lines.push(AdviceLine::new("reasons", why.to_owned())),
            None => {
                lines.extend(self.r#for.lines("for"));
                lines.extend(self.against.lines("against"));
            }
        }
        let questions = self.questions.items.iter().cloned();
        lines.extend(questions.map(|text| AdviceLine::new("question", text)));
        let mut note = "A language model wrote this. Only the quotations were checked.".to_owned();
        let dropped = self.r#for.points.dropped + self.against.points.dropped;
        if let dropped @ 1.. = dropped + self.questions.dropped {
            note = format!("{note} {dropped} of its points failed the checks.");
        }
        lines.push(AdviceLine::new("note", note));
        lines
    }
}

fn withheld(proposal: &Proposal) -> Option<&'static str> {
    if proposal.state.hidden || proposal.state.secret {
        Some("The reasons are not summarised, since the answers are hidden.")
    } else if proposal.state.ballots_deleted.is_some() {
        Some("The reasons were deleted with the ballots.")
    } else if proposal.options.is_some() {
        Some("Reasons are summarised only for votes with two sides.")
    } else if proposal.state.voting_opened_at.is_none() {
        Some("There are no reasons, since voting has not opened.")
    } else {
        None
    }
}

impl SideSummary {
    async fn make(
        model: &ChatModel,
        text: &ProposalText,
        side: Choice,
        votes: &[VoteEntry],
    ) -> Result<Self, ModelError> {
        let of_side = votes.iter().filter(|vote| vote.vote.as_deref() == Some(side.as_str()));
        let given = of_side.filter_map(|vote| {
            let text = vote.justification.clone();
            Some(GivenReason {
                vote: *vote.vote_id,
                voter: vote.voter.clone(),
                text: text.filter(|text| !text.trim().is_empty())?,
            })
        });
        let given: Vec<_> = given.collect();
        if given.is_empty() {
            return Ok(Self::default());
        }
        let mut reasons = SideReasons::new(side, &given);
        let points = loop {
            let points = |answer: &str| reasons.checked_points(answer);
            match ask(model, &reasons.prompt(text), "list of points", points).await {
                // Endpoints have no common way to say that their context is full.
                Err(ModelError::Refused(_) | ModelError::Unusable(UnusableAnswer::CutOff)) if reasons.taken() > 1 => {
                    reasons.halve()
                }
                points => break points?,
            }
        };
        Ok(Self { reasons: given.len(), sampled: reasons.taken(), points })
    }

    fn lines(&self, topic: &'static str) -> Vec<AdviceLine> {
        let (reasons, sampled) = (self.reasons, self.sampled);
        let point = |it: &SummaryPoint| {
            let (point, quotation) = (it.point.trim_end_matches('.'), Value::from(&*it.quotation));
            let (voters, voter) = (it.voters, &it.voter);
            format!("{point} ({voters} of {sampled}). {voter}: {quotation}")
        };
        let mut texts: Vec<_> = self.points.items.iter().map(point).collect();
        if texts.is_empty() {
            texts.push(match reasons {
                0 => "Nobody on this side has given a reason.".to_owned(),
                _ => format!("The model found no point with a true quotation. Reasons given: {reasons}."),
            });
        }
        if sampled < reasons {
            texts.push(format!("The model read a sample: {sampled} of {reasons} reasons."));
        }
        texts.into_iter().map(|text| AdviceLine::new(topic, text)).collect()
    }
}

async fn ask<T>(
    model: &ChatModel,
    prompt: &ModelPrompt,
    wanted: &'static str,
    check: impl Fn(&str) -> Option<T>,
) -> Result<T, ModelError> {
    let read = |completion: &Completion| {
        let found = completion.content.as_deref().and_then(&check);
        found.ok_or_else(|| completion.lacks(wanted))
    };
    let request = ChatRequest { instructions: &prompt.instructions, data: &prompt.data, schema: &prompt.schema };
    let mut retries = 0;
    loop {
        match model.ask(request, read).await {
            Err(ModelError::Away(away @ ModelUnavailable::Status { .. }))
                if retries < RETRIES && !away.needs_a_person() =>
            {
                retries += 1;
                let pause = away.retry_after().unwrap_or(Duration::from_secs(retries.into()));
                tokio::time::sleep(pause.min(PAUSE_MAX)).await;
            }
            answer => return answer,
        }
    }
}

/// Explains why there is no summary. It leaves out the model's own words, since nobody has checked them.
fn failure(error: ModelError) -> Failure {
    let (why, advice) = match error {
        ModelError::Unusable(UnusableAnswer::Lacks { wanted, .. }) => {
            (format!("the model's answer has no {wanted}"), "try a larger model")
        }
        ModelError::Unusable(UnusableAnswer::CutOff) | ModelError::Refused(_) => {
            (error.to_string(), "check --model, and the size of the model's context")
        }
        error => (error.to_string(), "--url must be the full address, like http://127.0.0.1:11434/v1/chat/completions"),
    };
    Failure::say(Exit::Failed, format_args!("there is no summary: {why}")).advise(advice)
}
