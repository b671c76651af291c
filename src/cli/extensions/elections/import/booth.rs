//! Holds an imported election in a cluster: registers the voters, and creates the proposal and the ballots.

use aegis_client::temporary::TemporaryAgents;
use aegis_client::{Client, Registrar, VoterInput};
use aegis_crypto::NumberText;
use aegis_crypto::claims::AgentType;
use aegis_elections::{Election, FileRanking};
use aegis_ledger::count::OptionNo;
use aegis_ledger::{BATCH_MAX, BallotAnswer, Choice, Method, ProposalNo, Rank, Step};
use serde_json::{Value, json};

use super::{ImportArgs, RankedMethod};
use crate::connection::context::Context;
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::Failure;

pub(super) struct Booth<'b> {
    client: &'b Client,
    election: &'b Election,
    seats: u32,
    registrar: Registrar<'b>,
    voters: TemporaryAgents<'b>,
    proposal: Option<ProposalNo>,
}

impl<'b> Booth<'b> {
    pub(super) async fn new(
        client: &'b Client,
        election: &'b Election,
        seats: u32,
        registrar: Registrar<'b>,
    ) -> Result<Self, Failure> {
        Ok(Self {
            client,
            election,
            seats,
            registrar,
            voters: TemporaryAgents::new(client, "import", election.voters()).await?,
            proposal: None,
        })
    }

    /// The proposal, if it was created.
    pub(super) const fn proposal(&self) -> Option<ProposalNo> {
        self.proposal
    }

    /// Registers the voters, opens the proposal and casts all ballots.
    pub(super) async fn vote(&mut self, context: &mut Context<'_>, args: &ImportArgs) -> Result<(), Failure> {
        let console = &mut context.console;
        self.voters.register(console, &self.registrar, AgentType::Human).await?;
        let answers = self.answers(args.method);
        let document = self.document(args, &answers)?;
        let proposal = self.voters.propose(&document).await?;
        self.proposal = Some(proposal);
        self.voters.step(proposal, Step::Open).await?;

        let id = proposal.to_string();
        let form = aegis_client::CheckedBallotForm::read(self.client, &id).await?.form;
        let ballots: Vec<_> = self.voters.all().iter().zip(&answers).collect();
        let total = u64::try_from(ballots.len()).unwrap_or(u64::MAX);
        let (mut progress, mut done) = (console.progress("ballots cast", total), 0);
        for batch in ballots.chunks(BATCH_MAX) {
            let votes = batch.iter().map(|(voter, said)| {
                let answer = VoterInput {
                    said: (*said).clone(),
                    confidence: NumberText::from(1),
                    justification: None,
                    again: false,
                };
                voter.signer().vote(&form, &answer)
            });
            let results = self.client.cast_batch(&votes.collect::<Vec<_>>()).await?;
            results.all_succeeded("cast the ballots")?;
            done += u64::try_from(batch.len()).unwrap_or(u64::MAX);
            progress.at(done);
        }
        Ok(())
    }

    /// Builds the proposal's document. Its description and its content have the options' names.
    fn document(&self, args: &ImportArgs, answers: &[BallotAnswer]) -> Result<Value, Failure> {
        let candidates = &self.election.candidates;
        let called = candidates.iter().map(|candidate| format!("{}: {}", candidate.id, candidate.name));
        let called: Vec<String> = called.collect();
        let voters = self.voters.all().len();
        // Abstentions come last, and some policies do not count them towards the quorum.
        let ranked = answers.iter().filter(|said| matches!(said, BallotAnswer::Ranking(_))).count();
        let title = self.election.title.clone();
        let title = title.unwrap_or_else(|| {
            let name = args.file.file_stem().map(|name| plain(&name.to_string_lossy()));
            name.unwrap_or_else(|| "An election".to_owned())
        });
        let mut document = json!({
            "title": title,
            "description": format!("{voters} ballots from a file.\n{}", called.join("\n")),
            "type": "decision",
            "content": {"alternatives": self.election.names()},
            "method": Method::from(args.method).as_str(),
            "options": candidates.iter().map(|candidate| &candidate.id).collect::<Vec<_>>(),
            "voting_period_s": args.period,
            "electorate": [self.voters.host()?.id],
            // All ballots are needed for a quorum, so an interrupted import decides nothing.
            "quorum": format!("{ranked}/{voters}"),
            "max_rounds": 1,
            "metadata": {"aegis": {"tie": "undecided"}},
        });
        if self.seats > 1 {
            document["metadata"]["aegis"]["seats"] = self.seats.into();
        }
        Ok(document)
    }

    /// The answer of each voter. Voters who rank nobody abstain, and come last.
    fn answers(&self, method: RankedMethod) -> Vec<BallotAnswer> {
        let ballots = self.election.ballots.iter().flat_map(|(ballot, voters)| {
            let count = usize::try_from(voters.heads).unwrap_or(usize::MAX);
            std::iter::repeat_n(self.ranking(ballot, method), count)
        });
        let mut answers: Vec<_> = ballots.flatten().collect();
        answers.resize(self.voters.all().len(), Choice::Abstain.as_str().into());
        answers
    }

    fn ranking(&self, ballot: FileRanking<'_>, method: RankedMethod) -> Option<BallotAnswer> {
        let name = |option: &OptionNo| {
            let candidate = self.election.candidates.get(usize::from(option.0));
            candidate.map(|candidate| candidate.id.to_string()).unwrap_or_default()
        };
        let ranks: Vec<Rank> = match method {
            RankedMethod::RankedChoice => {
                let ranking = ballot.until_overvote();
                ranking.iter().map(|option| Rank::One(name(option))).collect()
            }
            RankedMethod::Condorcet => {
                let ranks = ballot.ranks().map(|rank| match rank {
                    [one] => Rank::One(name(one)),
                    several => Rank::Equal(several.iter().map(name).collect()),
                });
                ranks.collect()
            }
        };
        (!ranks.is_empty()).then_some(BallotAnswer::Ranking(ranks))
    }

    /// Cancels the proposal. Returns its number if it had already ended.
    pub(super) async fn withdraw(&self) -> Result<Option<ProposalNo>, Failure> {
        let Some(proposal) = self.proposal else {
            return Ok(None);
        };
        let is_cancelled = self.voters.cancel(proposal).await.map_err(|error| {
            Failure::from(error).advise(format_args!(
                "{proposal} is still open, and will miss its quorum; to end it now, run: \
                 `aegis proposal cancel {proposal}`"
            ))
        })?;
        Ok((!is_cancelled).then_some(proposal))
    }

    /// Removes the voters. Their keys exist only in this process.
    pub(super) async fn remove_voters(&self, console: &mut Console) -> Result<(), Failure> {
        Ok(self.voters.remove(console, &self.registrar).await?)
    }
}
