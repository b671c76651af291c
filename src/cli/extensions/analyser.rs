//! `aegis analysis reasons`: lets a language model judge the reasons that voters give.
//!
//! It reads the ballots of all open votes, and asks an endpoint with the API of OpenAI's chat completions how
//! suspicious each reason is. It sends confirmed high scores to the ledger as evidence, in the name of an oracle or a system
//! agent. It runs as a separate process next to the cluster, so a slow or unreachable model cannot delay a vote.
//!
//! The queue of reasons is short, and only a few requests are sent at the same time, however many voters there are.
//! While the endpoint fails, the reasons stay in the queue, and no more ballots are read. Once it works again, the
//! analyser continues with all ballots of the rounds that are still open. A reason is skipped, with a note, if the
//! endpoint judges other reasons but not this one, or if voting closes before the model has read it.

mod answer;
mod checks;

use std::collections::{BTreeMap, VecDeque};
use std::path::PathBuf;
use std::time::Duration;

use aegis_answers::proposals::ProposalQuery;
use aegis_answers::votes;
use aegis_client::{Client, pause_for};
use aegis_ledger::acts::Analyse;
use aegis_ledger::{Act, AgentId, Ppb, ProposalNo, Status};
use clap::Args;
use futures::stream::{self, StreamExt as _};
use reqwest::Url;
use serde_json::json;

use crate::connection::chat::{ChatModel, ModelError, ModelUnavailable};
use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::connection::waiting;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;
use crate::voter::acts;
use answer::why_unjudged;
use checks::{ModelTest, evidence};

/// The number of ballots on a page. While the queue has this many reasons, no more ballots are read.
const PAGE: usize = 100;
/// The most requests that are sent to the endpoint at the same time.
const IN_FLIGHT: usize = 4;
/// The pause between two searches for new ballots.
const POLL: Duration = Duration::from_secs(1);
/// The longest pause before an endpoint is asked again, unless it asks for a longer one.
const PAUSE_MAX: Duration = Duration::from_secs(60);
/// `--once` gives up after this many failures in a row. This takes about two minutes if each request fails at once.
const FAILURES_MAX: u32 = 8;

/// The API's error code for evidence about a ballot that is not, or no longer, counted.
const NO_BALLOT: &str = "no_ballot";

#[derive(Debug, Args)]
pub(crate) struct AnalyserArgs {
    /// The URL of the model's chat completions, like http://127.0.0.1:11434/v1/chat/completions
    #[arg(long, value_name = "URL")]
    url: Url,
    /// The model's name
    #[arg(long)]
    model: String,
    /// A file with the endpoint's bearer token (0600)
    #[arg(long, value_name = "FILE")]
    api_key_file: Option<PathBuf>,
    /// How long to wait for an answer of the model, in seconds or like 2m
    #[arg(long, seconds(1..=600), default_value_t = 120)]
    patience: u64,
    /// Read the ballots that exist now, then exit; the exit code is 1 if some reasons were skipped
    #[arg(long)]
    once: bool,
    #[command(flatten)]
    by: OrderSigner,
}

/// A voter's reason, for the model to judge.
#[derive(Debug)]
struct VoterReason {
    proposal: ProposalNo,
    round: u32,
    voter: AgentId,
    text: String,
}

/// The position in a proposal's list of votes up to which the ballots were read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ReadPosition {
    /// The cursor of the page.
    cursor: Option<String>,
    /// The number of ballots on this page that were read.
    ballots: usize,
}

/// The progress of reading, and the queue of reasons.
#[derive(Debug, Default)]
struct ReadingProgress {
    test: ModelTest,
    places: BTreeMap<ProposalNo, ReadPosition>,
    waiting: VecDeque<VoterReason>,
    passed_over: usize,
    /// The number of failures of the endpoint in a row.
    failures: u32,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &AnalyserArgs) -> Result<(), Failure> {
    let client = context.client()?;
    let patience = Duration::from_secs(args.patience);
    let model = ChatModel::new(&args.url, &args.model, args.api_key_file.as_deref(), patience)?;
    let mut reading = ReadingProgress::default();
    loop {
        let looked = reading.read_and_judge(context, &client, &model, &args.by).await;
        let (all_read, away) = match looked {
            Err(failure) if failure.exit() == Exit::Unreachable && !args.once => {
                waiting::for_cluster(&mut context.console, &client).await?;
                tokio::time::sleep(POLL).await;
                continue;
            }
            looked => looked?,
        };
        match away {
            // With more attempts, a model that guesses would pass in the end.
            Some(unfit @ ModelUnavailable::Unfit(_)) => {
                return Err(Failure::failed(unfit).advise("its scores cannot be evidence; use a larger model"));
            }
            Some(away) if args.once && (away.needs_a_person() || reading.failures >= FAILURES_MAX) => {
                return Err(Failure::failed(away).advise(
                    "not all reasons were read; run the command again when the endpoint works. --url must \
                     be the full address, like http://127.0.0.1:11434/v1/chat/completions",
                ));
            }
            Some(away) => {
                let pause = reading.pause(&away);
                context.console.note(format_args!("{away}; next attempt in {} s", pause.as_secs()));
                tokio::time::sleep(pause).await;
            }
            None if !all_read => {}
            None if args.once => return reading.summary(),
            None => tokio::time::sleep(POLL).await,
        }
    }
}

impl ReadingProgress {
    /// Reads more ballots, and lets the model judge the reasons in the queue. Returns whether all ballots were read,
    /// and the endpoint's error if it failed.
    async fn read_and_judge(
        &mut self,
        context: &mut Context<'_>,
        client: &Client,
        model: &ChatModel,
        by: &OrderSigner,
    ) -> Result<(bool, Option<ModelUnavailable>), Failure> {
        let all_read = self.read(context, client).await?;
        if let Err(away) = self.test.finish(model).await {
            self.failures += 1;
            return Ok((all_read, Some(away)));
        }
        let away = self.ask(context, client, model, by).await?;
        Ok((all_read, away))
    }

    /// Reads more ballots of all open votes, until the queue is full. Returns true if all ballots were read.
    async fn read(&mut self, context: &mut Context<'_>, client: &Client) -> Result<bool, Failure> {
        let open = client.all_proposals(&ProposalQuery::of_status(Status::Voting)).await?;
        let open: Vec<ProposalNo> = open.iter().map(|proposal| *proposal.proposal_id).collect();
        self.places.retain(|no, _| open.contains(no));
        let waited = self.waiting.len();
        self.waiting.retain(|reason| open.contains(&reason.proposal));
        let closed = waited - self.waiting.len();
        if closed > 0 {
            self.passed_over += closed;
            context
                .console
                .note(format_args!("skipped {closed} reasons: voting closed before the model had read them"));
        }
        for no in open {
            if !self.read_proposal(client, no).await? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Reads more ballots of one proposal. Returns true if all ballots were read.
    async fn read_proposal(&mut self, client: &Client, no: ProposalNo) -> Result<bool, Failure> {
        let place = self.places.entry(no).or_default();
        while self.waiting.len() < PAGE {
            let list = votes::OF_PROPOSAL.of(no).with("limit", PAGE);
            let page = client.read(&list.with_some("cursor", place.cursor.as_ref())).await?.value;
            let ballots = page.votes.len();
            let fresh = page.votes.into_iter().skip(place.ballots);
            self.waiting.extend(fresh.filter_map(|vote| {
                Some(VoterReason { proposal: no, round: vote.round, voter: vote.voter, text: vote.justification? })
            }));
            let Some(next) = page.next_cursor else {
                place.ballots = ballots;
                return Ok(true);
            };
            *place = ReadPosition { cursor: Some(next), ballots: 0 };
        }
        Ok(false)
    }

    /// Lets the model judge the reasons in the queue. If the endpoint fails, the current reason goes to the end of the
    /// queue, so that it cannot block the others.
    async fn ask(
        &mut self,
        context: &mut Context<'_>,
        client: &Client,
        model: &ChatModel,
        by: &OrderSigner,
    ) -> Result<Option<ModelUnavailable>, Failure> {
        // After a failure, one request is enough to see whether the endpoint works again.
        let in_flight = if self.failures == 0 { IN_FLIGHT } else { 1 };
        let waiting = std::mem::take(&mut self.waiting);
        let asked = stream::iter(&waiting).map(|reason| async move { (reason, evidence(model, &reason.text).await) });
        let mut answers = asked.buffered(in_flight);
        let (mut answered, mut ended) = (0, Ok(None));
        while let Some((reason, answer)) = answers.next().await {
            let reported = match answer {
                Ok(None) => Ok(()),
                Ok(Some(score)) => tell(context, client, by, reason, score).await,
                Err(ModelError::Away(why)) => {
                    ended = Ok(Some(why));
                    break;
                }
                Err(why) => {
                    self.passed_over += 1;
                    context.console.note(format_args!(
                        "{} {}: skipped, since {}",
                        reason.proposal,
                        reason.voter,
                        why_unjudged(&why)
                    ));
                    Ok(())
                }
            };
            if let Err(failure) = reported {
                ended = Err(failure);
                break;
            }
            self.failures = 0;
            answered += 1;
        }
        drop(answers);
        self.waiting = waiting;
        self.waiting.drain(..answered);
        if matches!(ended, Ok(Some(_))) {
            self.failures += 1;
            self.waiting.rotate_left(1);
        }
        ended
    }

    /// The pause before the next request to an endpoint that has failed.
    fn pause(&self, away: &ModelUnavailable) -> Duration {
        let first = Duration::from_secs(1);
        pause_for(self.failures, first, PAUSE_MAX, away.retry_after())
    }

    /// The result of `--once`.
    fn summary(&self) -> Result<(), Failure> {
        match self.passed_over {
            0 => Ok(()),
            1 => Err(Failure::say(Exit::Failed, "1 reason was skipped")),
            some => Err(Failure::say(Exit::Failed, format_args!("{some} reasons were skipped"))),
        }
    }
}

/// Sends a score to the ledger. If the round has closed in the meantime, the ledger
/// refuses it, and only a note is printed.
async fn tell(
    context: &mut Context<'_>,
    client: &Client,
    by: &OrderSigner,
    reason: &VoterReason,
    score: Ppb,
) -> Result<(), Failure> {
    let VoterReason { proposal, voter, .. } = reason;
    let act = Act::from(Analyse { proposal: *proposal, round: reason.round, agent: voter.clone(), score });
    match acts::give(context, client, by, act).await {
        Err(failure) if failure.refusal() == Some(NO_BALLOT) => {
            context.console.note(failure);
            Ok(())
        }
        given => {
            given?;
            context.console.show(
                &json!({"proposal_id": proposal.to_string(), "voter": voter, "score": score}),
                format_args!("{proposal} {voter} {score}"),
            )
        }
    }
}

#[cfg(test)]
mod tests {
    use http::StatusCode;

    use super::*;

    #[test]
    fn the_pause_grows_even_if_retry_after_is_zero() {
        let reading = ReadingProgress { failures: 4, ..ReadingProgress::default() };
        let away = ModelUnavailable::Status {
            status: StatusCode::TOO_MANY_REQUESTS,
            refusal: String::new(),
            retry_after: Some(Duration::ZERO),
        };
        assert!(reading.pause(&away) >= Duration::from_secs(8));
    }
}
