//! Agents that propose, vote, appeal and read with the Rust client, and report what the cluster has answered.

use std::cell::{Cell, RefCell};
use std::time::Duration;
use std::{fs, slice};

use aegis_client::encryption::{CommitteeSource, to_sign};
use aegis_client::follow::EventFollower;
use aegis_client::{ApprovalRequest, CheckedBallotForm, Client, ClientError, Signer, VoterInput};
use aegis_crypto::{Digest, SecretKey};
use aegis_ledger::acts::{Appeal, DecideAppeal, Delegate};
use aegis_ledger::{AgentId, Choice, DelegationScope, EventPosition, Principal};
use aegis_sim::random::Random;
use aegis_simulation::fact::{Ballot, Fact};
use aegis_simulation::order::{AGENTS, CLUB_KEYS, CLUB_MEMBERS, CLUB_TITLE, Load};
use aegis_testkit::{id, secret};
use anyhow::{Result, anyhow};
use futures::future::{join_all, join5};
use serde_json::{Value, json};
use tokio::runtime::Builder;
use tokio::time::{Instant, sleep, sleep_until, timeout};

use crate::system::report;

const AUTHORS: u32 = 2;
const TIMEOUT: Duration = Duration::from_secs(8);

pub(crate) fn run(load: &Load) -> Result<()> {
    let provider = rustls::crypto::aws_lc_rs::default_provider();
    let installed = provider.install_default();
    installed.map_err(|_| anyhow!("rustls has a provider already"))?;
    let runtime = Builder::new_current_thread().enable_all().build()?;
    let token = fs::read_to_string("c/operator/admin.token")?.trim().to_owned();
    let honest = Vec::from_iter(load.endpoints.iter().filter(|it| Some(*it) != load.liar.as_ref()).cloned());
    let clients = Clients {
        load,
        honest_nodes: Client::new(&honest, None, None, TIMEOUT)?,
        client: Client::new(&load.endpoints, None, None, TIMEOUT)?,
        administrator: Client::new(&load.endpoints, Some(&token.into()), None, TIMEOUT)?,
        random: RefCell::new(Random::new(load.seed)),
        acknowledged: Cell::new(0),
        reads: Cell::new(0),
    };
    let authors = join_all((1..=AUTHORS).map(|author| clients.propose_often(author)));
    runtime.block_on(join5(
        authors,
        clients.appeal_often(),
        clients.leave_club(),
        clients.use_approvals(),
        clients.follow_events(),
    ));
    Ok(())
}

type Agent = (AgentId, SecretKey);

struct Clients<'l> {
    load: &'l Load,
    client: Client,
    honest_nodes: Client,
    administrator: Client,
    random: RefCell<Random>,
    /// The number of ballots that the cluster has acknowledged.
    acknowledged: Cell<usize>,
    reads: Cell<usize>,
}

fn report_failure<T>(result: Result<T, ClientError>) -> Option<T> {
    result.inspect_err(|error| report(Fact::Failed(error.to_string()))).ok()
}

fn report_refusal(error: &ClientError, refusal: Fact) {
    if !error.may_take_effect() {
        report(refusal);
    }
}

impl Clients<'_> {
    fn draw(&self, least: u64, most: u64) -> u64 {
        self.random.borrow_mut().between(least, most)
    }

    async fn pause(&self, longest_ms: u64) {
        sleep(Duration::from_millis(self.draw(0, longest_ms))).await;
    }

    fn through_any_node(&self) -> Client {
        let first = self.random.borrow_mut().pick(&self.load.endpoints);
        self.client.preferring(first.unwrap())
    }

    async fn propose_often(&self, author: u32) {
        let ends_at = Instant::now() + self.load.duration;
        for number in (1..).take_while(|_| Instant::now() < ends_at) {
            self.pause(1_000).await;
            let proposed = self.propose(author, format!("Motion {author}.{number}"));
            if let Some(proposal) = report_failure(proposed.await) {
                let voters = (1..=AGENTS).filter(|_| self.draw(1, 10) > 1);
                join_all(voters.map(|voter| self.vote_and_read(&proposal, voter))).await;
            }
            let idle = Duration::from_millis(self.draw(0, self.load.idle_ms_max));
            sleep_until(ends_at.min(Instant::now() + idle)).await;
        }
    }

    async fn propose(&self, author: u32, title: String) -> Result<String, ClientError> {
        let mut document = json!({
            "title": title, "description": "", "type": "decision", "content": {}, "open": true,
            "voting_period_s": self.draw(3, 20),
        });
        if self.load.secret_votes && self.draw(1, 8) == 1 {
            document["metadata"] = json!({"aegis": {"results": "secret"}});
        }
        self.submit(&(id(author), secret(author)), title, &document).await
    }

    async fn appeal_often(&self) {
        let ends_at = Instant::now() + self.load.duration;
        for number in (1..).take_while(|_| Instant::now() < ends_at) {
            report_failure(self.appeal(number).await);
            sleep_until(
                ends_at.min(Instant::now() + Duration::from_millis(self.draw(0, 4_000 + self.load.idle_ms_max))),
            )
            .await;
        }
    }

    /// One elector appeals against an approved decision. In turn, the administrator grants the appeal, dismisses it, and
    /// lets its review run out.
    async fn appeal(&self, number: u32) -> Result<(), ClientError> {
        let (client, agent, key) = (self.through_any_node(), id(AGENTS), secret(AGENTS));
        let document = json!({
            "title": format!("Dispute {number}"), "description": "", "type": "decision", "content": {}, "open": true,
            "voting_period_s": 10,
        });
        let proposal =
            client.submit_signed(&document.to_string(), Signer { id: &agent, key: &key }).await?.proposal_id.0;
        self.all_vote(&proposal.to_string(), Choice::For).await;
        let rules = client.signing_rules().await?;
        let signer = rules.signer(Principal::Agent(agent.clone()), &key);
        for attempts_left in (0..4).rev() {
            self.pause(1_500).await;
            let appeal = Appeal { proposal, grounds: "It was rushed".to_owned() };
            match self.through_any_node().act(appeal.into(), Some(&signer)).await {
                Ok(_) => break,
                Err(error) if attempts_left == 0 => return Err(error),
                Err(_) => {}
            }
        }
        report(Fact::Appealed { proposal: proposal.to_string(), agent: agent.to_string() });
        let revote = match number % 3 {
            1 => true,
            2 => false,
            _ => return Ok(()),
        };
        if revote {
            report(Fact::Granting(proposal.to_string()));
        }
        let read_key = || SecretKey::from_pem(&fs::read_to_string("c/operator/administrator.pem").unwrap()).unwrap();
        let key = rules.has_committee.then(read_key);
        let signer = key.as_ref().map(|key| rules.signer(Principal::Administrator, key));
        let decision = DecideAppeal { proposal, revote, reason: "Heard".to_owned() };
        self.administrator.act(decision.into(), signer.as_ref()).await?;
        if revote {
            let choice = if self.draw(1, 4) == 1 { Choice::For } else { Choice::Against };
            self.all_vote(&proposal.to_string(), choice).await;
        }
        Ok(())
    }

    async fn all_vote(&self, proposal: &str, choice: Choice) {
        let vote =
            |voter| async move { report_failure(self.cast(proposal, &(id(voter), secret(voter)), choice).await) };
        join_all((1..=AGENTS).map(vote)).await;
    }

    /// Changes the node every few seconds, and at last reads all events again.
    async fn follow_events(&self) {
        let (ends_at, first) = (Instant::now() + self.load.duration, "0.0".parse().unwrap());
        let mut seen = Vec::<EventPosition>::new();
        while Instant::now() < ends_at {
            seen.extend(self.events_from(seen.last().map_or(first, |last| last.next())).await);
            self.pause(1_000).await;
        }
        let stored = self.events_from(first).await;
        report(Fact::Followed { seen, stored });
    }

    async fn events_from(&self, position: EventPosition) -> Vec<EventPosition> {
        let (client, mut events) = (self.through_any_node(), Vec::new());
        let mut follower = EventFollower::new(&client, position);
        let following = async {
            while let Some(event) = report_failure(follower.next().await) {
                events.push(event.at);
            }
        };
        timeout(Duration::from_secs(4), following).await.ok();
        events
    }

    async fn use_approvals(&self) {
        let ends_at = Instant::now() + self.load.duration;
        while Instant::now() < ends_at {
            report_failure(self.use_approval().await);
            sleep_until(ends_at.min(Instant::now() + Duration::from_secs(15))).await;
        }
    }

    /// Tries to use one approval through several nodes, at once and later.
    async fn use_approval(&self) -> Result<(), ClientError> {
        let (client, requester, key) = (self.through_any_node(), id(AGENTS), secret(AGENTS));
        let request = ApprovalRequest {
            requester: requester.as_str(),
            title: "Payment",
            reason: "",
            action: &json!({}),
            approvers: &[id(1)],
            need: 1,
            within_s: 20,
            run_sha256: Digest::of(self.draw(0, 1 << 60).to_be_bytes()),
        };
        let signer = Signer { id: &requester, key: &key };
        let asked = client.request_approval(client.cluster_id().await?, &request, signer).await?;
        let approval = asked.proposal_id.to_string();
        self.cast(&approval, &(id(1), secret(1)), Choice::For).await?;
        let rules = client.signing_rules().await?;
        let signer = rules.signer(Principal::Agent(requester), &key);
        for _ in 0..2 {
            self.pause(4_000).await;
            let uses = (0..2).map(|_| async {
                self.through_any_node().use_approval(approval.parse().unwrap(), Some(&signer)).await
            });
            for _ in join_all(uses).await.into_iter().filter_map(report_failure) {
                report(Fact::Used(approval.clone()));
            }
        }
        Ok(())
    }

    /// In each vote, a member who has delegated leaves before or after the ballot of its delegate.
    async fn leave_club(&self) {
        let club = &self.load.club;
        let member = |n| (format!("{club}.a{n}").parse().unwrap(), secret(CLUB_KEYS + n));
        let ends_at = Instant::now() + self.load.duration;
        for leaver in (3..=CLUB_MEMBERS).take_while(|_| Instant::now() < ends_at) {
            self.pause(u64::try_from(self.load.duration.as_millis()).unwrap() / u64::from(CLUB_MEMBERS)).await;
            report_failure(self.leave_during_vote(club, [1, 2, leaver].map(member)).await);
        }
    }

    async fn leave_during_vote(&self, club: &str, [delegate, opponent, leaver]: [Agent; 3]) -> Result<(), ClientError> {
        let client = self.through_any_node();
        let rules = client.signing_rules().await?;
        let signer = rules.signer(Principal::Agent(leaver.0.clone()), &leaver.1);
        let act = Delegate { scope: DelegationScope::All, to: delegate.0.clone() };
        client.act(act.into(), Some(&signer)).await?;
        let title = format!("{CLUB_TITLE} {} leaves", leaver.0);
        let document = json!({
            "title": title, "description": "", "type": "decision", "content": {}, "open": true, "voting_period_s": 20,
            "space": club, "electorate": [delegate.0, opponent.0, leaver.0],
        });
        let proposal = self.submit(&opponent, title, &document).await?;
        let is_approved = self.draw(0, 1) == 1;
        let mut rounds = vec![self.cast(&proposal, &opponent, Choice::Against).await?];
        if is_approved {
            rounds.push(self.cast(&proposal, &delegate, Choice::For).await?);
        }
        // Without a committee, an agent cannot sign its own removal.
        let (client, signed) = if rules.has_committee { (&client, Some(&signer)) } else { (&self.administrator, None) };
        if is_approved || !client.remove_together(slice::from_ref(&leaver.0), signed).await? {
            client.remove_agent(&leaver.0, signed).await?;
        }
        if !is_approved {
            rounds.push(self.cast(&proposal, &delegate, Choice::For).await?);
        }
        if rounds == [1, 1] {
            report(Fact::Foreseen { proposal, is_approved });
        }
        Ok(())
    }

    async fn submit(&self, (id, key): &Agent, title: String, document: &Value) -> Result<String, ClientError> {
        let (client, document) = (self.through_any_node(), document.to_string());
        let submitted = client.submit_signed(&document, Signer { id, key }).await;
        let submitted = submitted.inspect_err(|error| report_refusal(error, Fact::NotProposed(title.clone())))?;
        let proposal = submitted.proposal_id.to_string();
        report(Fact::Proposed { title, proposal: proposal.clone() });
        Ok(proposal)
    }

    async fn vote_and_read(&self, proposal: &str, voter: u32) {
        self.pause(4_000).await;
        report_failure(self.vote(proposal, voter).await);
        report_failure(self.read(proposal).await);
    }

    async fn vote(&self, proposal: &str, voter: u32) -> Result<(), ClientError> {
        let choices = [Choice::For, Choice::For, Choice::Against, Choice::Abstain];
        let choice = *self.random.borrow_mut().pick(&choices).unwrap();
        self.cast(proposal, &(id(voter), secret(voter)), choice).await.map(drop)
    }

    /// Returns the round in which the ballot was accepted.
    async fn cast(&self, proposal: &str, (id, key): &Agent, choice: Choice) -> Result<u32, ClientError> {
        let may_meet_liar = self.load.liar.as_ref().is_some_and(|liar| self.load.endpoints.contains(liar));
        let avoids_liar = may_meet_liar && self.draw(0, 1) == 1;
        let first = self.random.borrow_mut().pick(&self.load.endpoints).unwrap();
        let client = if avoids_liar { &self.honest_nodes } else { &self.client }.preferring(first);
        let form = CheckedBallotForm::read(&client, proposal).await?;
        let mut input = VoterInput::plain(choice);
        input.said = to_sign(&client, &form, id, input.said, || Ok(CommitteeSource::Nodes)).await?;
        let ballot = Ballot {
            proposal: proposal.to_owned(),
            round: form.form.round,
            voter: id.to_string(),
            choice: Some(choice.as_str().to_owned()),
        };
        report(Fact::Casting(ballot.clone()));
        if may_meet_liar && !avoids_liar {
            report(Fact::Exposed(ballot.clone()));
        }
        let cast = Signer { id, key }.cast(&client, &form.form, &input).await;
        cast.inspect_err(|error| report_refusal(error, Fact::NotCast(ballot.clone())))?;
        report(Fact::Cast(ballot));
        self.acknowledged.update(|count| count + 1);
        Ok(form.form.round)
    }

    async fn read(&self, proposal: &str) -> Result<(), ClientError> {
        let (after, after_reads) = (self.acknowledged.get(), self.reads.get());
        let client =
            if self.load.stale_reads { self.through_any_node().reading_stale() } else { self.through_any_node() };
        let listed = client.votes(proposal).await?.into_iter();
        let ballots = listed.map(|vote| Ballot {
            proposal: proposal.to_owned(),
            round: vote.round,
            voter: vote.voter.to_string(),
            choice: vote.vote,
        });
        self.reads.update(|count| count + 1);
        report(Fact::Read { after, after_reads, proposal: proposal.to_owned(), ballots: ballots.collect() });
        Ok(())
    }
}
