//! Converts random acts to commands.

use aegis_crypto::claims::{AgentType, ProposalClaims};
use aegis_crypto::{Digest, Jwk, SeatNo, Typ, jws};
use aegis_ledger::Act as LedgerAct;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use super::generators::*;
use super::governance::{ballot_answer, choices, styled};
use super::newest;

const STEPS: [Step; 5] = [Step::Review, Step::Open, Step::Cancel, Step::Tally, Step::Execute];

pub fn principal(n: u32) -> Principal {
    if n == 0 { Principal::Administrator } else { agent(n) }
}

pub struct CommandWriter<'a> {
    pub world: &'a World,
}

impl CommandWriter<'_> {
    /// Returns one of the newest proposals, or the next one.
    pub fn proposal(&self, n: u64) -> ProposalNo {
        let next = query::core(&self.world.tables).unwrap().proposals + 1;
        ProposalNo(next - n % next.min(5))
    }

    /// Returns the newest proposal whose policy lets `tally` close the voting.
    fn counted_on_demand(&self) -> Option<ProposalNo> {
        let page = query::proposals(&self.world.tables, &Default::default(), None, 20).unwrap();
        let mut records = page.items.into_iter().map(|view| view.record);
        let found = records.find(|record| {
            let frozen = record.frozen.as_ref();
            frozen.is_some_and(|frozen| frozen.policy.tally_closes)
        });
        found.map(|record| record.no)
    }

    /// Returns the newest proposal with one of these statuses in most cases, and otherwise any of the newest ones.
    fn steered(&self, n: u64, statuses: &[Status]) -> ProposalNo {
        let found = newest(self.world, statuses, 0).filter(|_| !n.is_multiple_of(4));
        found.unwrap_or_else(|| self.proposal(n))
    }

    pub fn command(&self, act: &RandomAct) -> Option<(Principal, Command)> {
        let by_admin = |command| Some((Principal::Administrator, command));
        match act {
            RandomAct::Wait(_) | RandomAct::Await(_) => Some((Principal::System, Command::Tick)),
            RandomAct::Register { agent, form } => {
                by_admin(Command::RegisterAgents(vec![self.registration(*agent, *form)]))
            }
            RandomAct::Remove(n) => by_admin(Command::RemoveAgent { agent: id(*n) }),
            RandomAct::ReplaceKey { agent, by, generation, attested } => {
                Some((principal(*by), self.replace_key(*agent, *generation, *attested)))
            }
            RandomAct::Report { by, agent, ahead_s, level_ppb } => {
                Some((principal(*by), Command::Report { agent: id(*agent), report: self.report(*ahead_s, *level_ppb) }))
            }
            RandomAct::IssueToken(n) => by_admin(Command::IssueToken {
                agent: id(*n),
                secret: Digest::of(format!("secret {}", self.world.index)),
            }),
            RandomAct::RevokeToken(no) => by_admin(Command::RevokeToken { token: TokenNo(*no) }),
            RandomAct::Propose { author, signed, .. } => {
                let document = aegis_crypto::canonicalize(&self.document(act).to_string(), 16).unwrap();
                let signature = self.signature(*author, &document, *signed);
                let propose = Command::Propose { document, signature };
                Some((principal(*author), propose))
            }
            RandomAct::Ask { author, open, asked } => {
                let mut document = self.asked(asked)?;
                document["open"] = json!(open);
                let document = aegis_crypto::canonicalize(&document.to_string(), 16).unwrap();
                let signature = None;
                let propose = Command::Propose { document, signature };
                Some((principal(*author), propose))
            }
            RandomAct::Do(given_act) => {
                let (by, ledger_act) = self.given_act(given_act);
                Some((by, Command::Act(ledger_act)))
            }
            RandomAct::Install { style, category } => {
                by_admin(Command::Act(LedgerAct::InstallPolicy(acts::InstallPolicy {
                    policy: Box::new(styled(*style)),
                    category: Some(Category::ALL[*category]),
                })))
            }
            RandomAct::Cast { voter, proposal, choice, jti, text, forged, manner } => {
                let no = self.steered(*proposal, &[Status::Voting]);
                let mut ballot = self.ballot(*voter, no, *choice, *jti, *text, *manner)?;
                // In a cluster without a committee, the API would have refused the forged signature.
                if *forged && self.world.ledger.committee().is_some() {
                    ballot.jws = forge(&ballot.jws);
                }
                Some((Principal::Voters, Command::Cast(vec![ballot])))
            }
            RandomAct::Batch { from, to, proposal, choice } => {
                let no = self.steered(*proposal, &[Status::Voting]);
                let text = match proposal % 3 {
                    0 => JustificationText::Signed(0),
                    _ => JustificationText::None,
                };
                let ballot = |n: u32| {
                    let manner = BallotDetails { pick: (n % 3) as u8, ..BallotDetails::default() };
                    let side = if *choice == SPLIT { n as usize % 2 } else { *choice };
                    self.ballot(n, no, side, None, text, manner)
                };
                let ballots = (*from..*to).filter_map(ballot).collect();
                Some((Principal::Voters, Command::Cast(ballots)))
            }
            RandomAct::Step { by, proposal, step } => Some((
                principal(*by),
                Command::Step {
                    proposal: match STEPS[*step] {
                        Step::Review => self.steered(*proposal, &[Status::Draft]),
                        Step::Open => self.steered(*proposal, &[Status::Draft, Status::Review]),
                        Step::Cancel => self.steered(*proposal, &[Status::Halted, Status::Review]),
                        Step::Tally => self.counted_on_demand().unwrap_or_else(|| self.proposal(*proposal)),
                        Step::Execute if proposal % 3 == 0 => self.steered(*proposal + 1, &[Status::Approved]),
                        Step::Execute => self.steered(*proposal, &[Status::Implementation]),
                    },
                    step: STEPS[*step],
                },
            )),
            RandomAct::ProposeChange { change, seat, key } => {
                by_admin(Command::Propose { document: change_document(*change, *seat, *key), signature: None })
            }
            RandomAct::Certify { closing, first, how } => {
                let waiting = query::uncertified(&self.world.tables, None, 8).unwrap();
                let next = query::core(&self.world.tables).unwrap().closings + 1;
                let waiting = waiting.items.get(*closing).map(|(ordinal, _)| *ordinal);
                let ordinal = waiting.unwrap_or(Ordinal(next));
                let record = Command::RecordCertificate {
                    ordinal,
                    envelope: self.certificate(ordinal, *first, *how),
                    omitted: match how {
                        CertificateQuality::Contested => vec![omitted()],
                        _ => Vec::new(),
                    },
                };
                Some((Principal::System, record))
            }
            RandomAct::Restored(incarnation) => Some((
                Principal::System,
                Command::Restored {
                    incarnation: *incarnation,
                    head: query::core(&self.world.tables).unwrap().audit_head,
                },
            )),
            RandomAct::Order { act, how } => {
                let (principal, command) = self.command(act)?;
                let command = self.statement(&principal, ordered(command), *how);
                Some((principal, command))
            }
            RandomAct::Again(_) => None,
        }
    }

    fn statement(&self, by: &Principal, order: Ordered, how: OrderSignature) -> Command {
        let mut claims = self.world.order(by, &order);
        match how {
            OrderSignature::Good | OrderSignature::ByAnother => {}
            OrderSignature::Late => claims.seq = Some(0),
            OrderSignature::Otherwise => {
                claims.order = Ordered::RemoveAgent { agent: id(99) }.claims();
            }
        }
        let signer = match by {
            _ if matches!(how, OrderSignature::ByAnother) => REGISTRAR,
            Principal::Agent(id) => {
                let n = id.as_str().trim_start_matches('a').parse().unwrap();
                self.key_of(n)
            }
            _ => ADMINISTRATOR,
        };
        signed(order, signer, &claims)
    }

    fn certificate(&self, ordinal: Ordinal, first: u8, how: CertificateQuality) -> String {
        let world = self.world;
        let newest = query::newest_committee(&world.tables, &world.genesis).unwrap();
        let Some(newest) = newest else {
            return "{}".to_owned();
        };
        let committee = match world.epoch_of(ordinal.0) {
            Epoch::Decided(record) => record,
            Epoch::Undecided { .. } => newest,
        };
        let committee = committee.committee().unwrap();
        let mut statement = world.statement(ordinal.0);
        if matches!(how, CertificateQuality::Contested) {
            let OmittedBallot { seat, jws } = omitted();
            let objections = objections_digest([(seat, jws.as_str())]);
            statement = statement.map(|statement| statement.contested(objections));
        }
        let statement = statement.map_or("{}".to_owned(), |s| s.to_canonical());
        let sign =
            |committee: &_, ordinal, statement: &str| certificate(committee, first, first.into(), ordinal, statement);
        match how {
            CertificateQuality::Well | CertificateQuality::Contested => sign(&committee, ordinal.0, &statement),
            CertificateQuality::Otherwise => {
                let other = statement.replace("approved", "rejected");
                sign(&committee, ordinal.0, &other)
            }
            CertificateQuality::Elsewhere => sign(&committee, ordinal.0 + 1, &statement),
            CertificateQuality::ByOthers => {
                let others = genesis_with(7).committee().unwrap().clone();
                sign(&others, ordinal.0, &statement)
            }
        }
    }

    pub fn registration(&self, n: u32, form: RegistrationForm) -> Registration {
        let mut registration = unattested(n);
        if n.is_multiple_of(5) {
            registration.agent_type = AgentType::Oracle;
        }
        if !matches!(form, RegistrationForm::Plain) {
            registration = attest(&self.world.genesis, registration, n);
        }
        if matches!(form, RegistrationForm::Heavier) {
            registration.weight = 2;
        }
        registration
    }

    fn replace_key(&self, n: u32, generation: u32, attested: bool) -> Command {
        let seed = n + 100 * generation;
        let mut registration = self.registration(n, RegistrationForm::Plain);
        registration.key = Jwk::from(secret(seed).public());
        if attested {
            registration = attest(&self.world.genesis, registration, seed);
        }
        Command::ReplaceKey {
            agent: id(n),
            key: registration.key,
            attestation: registration.attestation,
            proof: registration.proof,
        }
    }

    /// Returns the number of an agent's present key.
    fn key_of(&self, n: u32) -> u32 {
        let record = query::agent(&self.world.tables, &id(n)).unwrap();
        (0..4)
            .map(|generation| n + 100 * generation)
            .find(|seed| record.as_ref().is_some_and(|record| record.kid == secret(*seed).public().kid()))
            .unwrap_or(n)
    }

    fn report(&self, ahead_s: i64, level_ppb: u64) -> Report {
        Report {
            measured_at: self.world.now.saturating_add_signed(ahead_s * 1_000),
            phi_ppb: 1,
            coherence_ppb: 2,
            stability_ppb: 3,
            divergence_ppb: 4,
            consciousness_level_ppb: level_ppb,
        }
    }

    /// Returns the document of [`RandomAct::Propose`].
    fn document(&self, act: &RandomAct) -> serde_json::Value {
        let RandomAct::Propose { open, method, period_s, category, electorate, .. } = act else {
            panic!("{act:?}");
        };
        let mut document = json!({
            "title": "T", "description": "", "type": "decision", "content": {},
            "open": open, "voting_period_s": period_s,
        });
        if Category::ALL[*category] == Category::Emergency {
            document["type"] = json!("emergency_action");
            document["action"] = json!("quarantine");
            document["target"] = json!("a6");
            return document;
        }
        document["category"] = json!(Category::ALL[*category].as_str());
        if let Some(method) = Method::ALL.get(*method) {
            document["method"] = json!(method.as_str());
            choices(&mut document, *method, *electorate);
        }
        match electorate {
            0 => document["electorate"] = json!(["a3", "a1", "a2"]),
            1 => document["electorate"] = json!({"attested": true, "types": ["human"]}),
            2 | 5 => {
                let deadline = LedgerTime(self.world.now).plus_s(*period_s).rfc3339();
                document["voting_deadline"] = json!(deadline);
                document["voting_period_s"] = json!(null);
            }
            _ => {}
        }
        document
    }

    fn signature(&self, author: u32, document: &str, signed: SignatureQuality) -> Option<String> {
        let now_s = (self.world.now / 1_000) as i64;
        let mut claims = ProposalClaims {
            aud: self.world.genesis.cluster_id(),
            sub: id(author).into(),
            digest: Digest::of(document),
            jti: format!("p{}", self.world.index),
            iat: now_s,
            exp: None,
        };
        match signed {
            SignatureQuality::Not => return None,
            SignatureQuality::Well => {}
            SignatureQuality::Otherwise => claims.digest = Digest::ZERO,
            SignatureQuality::LongAgo => claims.iat -= 2 * 86_400,
        }
        let key = secret(self.key_of(author));
        Some(jws::sign(Typ::PROPOSAL, &key, &claims).unwrap())
    }

    fn ballot(
        &self,
        voter: u32,
        no: ProposalNo,
        choice: usize,
        jti: Option<u8>,
        text: JustificationText,
        manner: BallotDetails,
    ) -> Option<Ballot> {
        let view = query::proposal(&self.world.tables, no).unwrap()?;
        let mut claims = self.world.vote(voter, no, Choice::ALL[choice]);
        if let Some(frozen) = &view.record.frozen {
            claims.said = ballot_answer(frozen, Choice::ALL[choice], manner.pick);
        }
        if manner.doubt > 0 {
            claims.confidence = format!("0.{}", 10 - manner.doubt);
        }
        if let Some(seq) = manner.seq {
            claims.seq = Some(seq);
            claims.jti = format!("{}-{seq}", claims.jti);
        }
        if let Some(jti) = jti {
            claims.jti = format!("{voter}-{jti}");
        }
        let (signed, sent) = match text {
            JustificationText::None => (None, None),
            JustificationText::Signed(n) => (Some(n), Some(n)),
            JustificationText::Swapped(n) => (Some(n), Some(n + 1)),
        };
        // The first text is long enough for any confidence. The others are not.
        let because = |n: u8| match n {
            0 => "because I have read all of it, and found no fault that matters to us".to_owned(),
            n => format!("because of {n}"),
        };
        claims.justification_sha256 = signed.map(|n| Digest::of(because(n)));
        let key = if manner.old_key { voter } else { self.key_of(voter) };
        let mut ballot = self.world.sign(key, &claims);
        ballot.justification = sent.map(because);
        Some(ballot)
    }
}

/// Returns the omitted ballot that all contesting certificates of these histories name.
fn omitted() -> OmittedBallot {
    OmittedBallot { seat: SeatNo(0), jws: "a.b.c".to_owned() }
}

/// Converts a command to the signed command that does the same.
fn ordered(command: Command) -> Ordered {
    match command {
        Command::Step { proposal, step } => Ordered::Step { proposal, step },
        Command::RemoveAgent { agent } => Ordered::RemoveAgent { agent },
        Command::ReplaceKey { agent, key, .. } => Ordered::ReplaceKey { agent, key },
        Command::Report { agent, report } => Ordered::Report { agent, report },
        Command::Act(act) => Ordered::Act(act),
        other => panic!("{other:?}"),
    }
}

/// Replaces the signature of a statement by an invalid one.
pub fn forge(jws: &str) -> String {
    let (signed, signature) = jws.rsplit_once('.').unwrap();
    let other = if signature.starts_with('A') { "B" } else { "A" };
    format!("{signed}.{other}{}", &signature[1..])
}

fn change_document(change: usize, seat: u32, key: u32) -> String {
    let name = format!("v{seat}");
    let key = Jwk::from(secret(VALIDATOR + key).public());
    let change = match change {
        0 => json!({"add": {"name": name, "public_key": key}}),
        1 => json!({"remove": {"name": name}}),
        _ => json!({"rotate": {"name": name, "public_key": key}}),
    };
    let document = json!({
        "title": "C", "description": "", "type": "configuration_change", "open": true,
        "voting_period_s": 30, "content": {"committee": change},
    });
    aegis_crypto::canonicalize(&document.to_string(), 16).unwrap()
}
