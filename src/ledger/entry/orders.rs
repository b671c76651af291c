//! Signed commands: those that are carried out because somebody has signed them.
//!
//! In a cluster with a committee, some commands need a signed statement (`aegis-command+jws`): those that end a
//! proposal, remove an agent, or affect who can vote. So neither the leader nor the holder of a token can give them in
//! somebody else's name. Every replica verifies the statement when it applies the entry:
//!
//! 1. The statement is for this cluster, and contains exactly the command and the principal of the entry.
//! 2. Its times are valid, and the signature was made with a key of the signer.
//! 3. Its `seq` is higher than that of the key's last command.
//!
//! After that the `seq` counts as used, even if the rules refuse the command. So nobody can keep the statement and use
//! it later, when the command would be allowed. [`check_order_times`] defines how long an unused statement is valid.

use aegis_crypto::claims::{CommandClaims, OrderClaims, ReportClaims, Step};
use aegis_crypto::{Digest, Jwk, Jws, Kid, PublicKey, Typ};
use serde::{Deserialize, Serialize};

use crate::authority::{STATEMENT_BYTES_MAX, StatementClock, Subject, check_order_times};
use crate::entry::Act;
use crate::people::{agents, removal};
use crate::refusals::{Reason, Refusal, parse_time};
use crate::tables::{Genesis, Report, TrustRoot};
use crate::types::{AgentId, AuthorizedGroup, LedgerTime, Level, Ppb, Principal, ProposalNo};

/// A command that can be given by a signed statement. New variants are appended, and none are reordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ordered {
    /// See [`Command::Step`](crate::Command::Step).
    Step { proposal: ProposalNo, step: Step },
    /// See [`Command::RemoveAgent`](crate::Command::RemoveAgent).
    RemoveAgent { agent: AgentId },
    /// See [`Command::ReplaceKey`](crate::Command::ReplaceKey). Only for agents that are not attested.
    ReplaceKey { agent: AgentId, key: Jwk },
    /// See [`Command::Report`](crate::Command::Report).
    Report { agent: AgentId, report: Report },
    /// See [`Command::Act`](crate::Command::Act).
    Act(Act),
}

impl Ordered {
    /// The kind of the command in the audit log.
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Step { step, .. } => step.kind(),
            Self::RemoveAgent { .. } => removal::REMOVE.kind,
            Self::ReplaceKey { .. } => agents::REPLACE_KEY.kind,
            Self::Report { .. } => agents::REPORT.kind,
            Self::Act(act) => act.declared().kind,
        }
    }

    /// Returns the proposals and agents that the command concerns, which determine its space.
    pub(crate) fn subjects(&self) -> Vec<Subject> {
        match self {
            Self::Step { proposal, .. } => vec![Subject::Proposal(*proposal)],
            Self::RemoveAgent { agent } | Self::ReplaceKey { agent, .. } | Self::Report { agent, .. } => {
                vec![Subject::Agent(agent.clone())]
            }
            Self::Act(act) => act.subjects(),
        }
    }

    /// Returns true if operators can give the command, regardless of their role in their own space.
    pub(crate) const fn is_for_operators(&self) -> bool {
        matches!(self, Self::Act(act) if matches!(act.declared().by, AuthorizedGroup::Operator))
    }

    /// Returns true if a decider refuses a change that somebody else made.
    pub const fn is_refusal_by_decider(&self) -> bool {
        matches!(self, Self::Act(act) if act.is_refusal_by_decider())
    }

    /// Returns the time for judging the validity of a statement with this command. It is ledger time, or the leader's
    /// clock if the command corrects ledger time.
    pub const fn judged_at(&self, ledger: LedgerTime, clock: LedgerTime) -> LedgerTime {
        if matches!(self, Self::Act(Act::CorrectTime(_))) { clock } else { ledger }
    }

    /// Returns the claims of a statement that contains this command.
    pub fn claims(&self) -> OrderClaims {
        match self {
            Self::Step { proposal, step } => OrderClaims::Step { step: *step, proposal: proposal.to_string() },
            Self::RemoveAgent { agent } => OrderClaims::RemoveAgent { agent: agent.to_string() },
            Self::ReplaceKey { agent, key } => OrderClaims::ReplaceKey { agent: agent.to_string(), jwk: *key },
            Self::Report { agent, report } => OrderClaims::Report { agent: agent.to_string(), report: figures(report) },
            Self::Act(act) => OrderClaims::Act { digest: act.digest() },
        }
    }

    /// Returns the fields that a statement with this command must contain, each in a unique text form.
    /// Fails if no valid statement can contain the command, because a figure is out of range.
    pub(crate) fn members(&self) -> Result<ClaimTexts, Refusal> {
        members(Level::One, &self.claims())
    }
}

pub(crate) type ClaimTexts = Vec<(&'static str, String)>;

/// Returns the fields of signed claims, each in a unique text form.
/// Fails if an id, a time or a figure is invalid.
pub(crate) fn members(level: Level, claims: &OrderClaims) -> Result<ClaimTexts, Refusal> {
    let command = |name: &str| ("command", name.to_owned());
    Ok(match claims {
        OrderClaims::Step { step, proposal } => {
            let no: ProposalNo = proposal.parse().map_err(|_| Refusal::unknown_proposal(proposal))?;
            vec![command(step.kind()), ("proposal", no.to_string())]
        }
        OrderClaims::RemoveAgent { agent } => {
            vec![command(removal::REMOVE.kind), ("agent", agent_id(agent)?.to_string())]
        }
        OrderClaims::ReplaceKey { agent, jwk } => vec![
            command(agents::REPLACE_KEY.kind),
            ("agent", agent_id(agent)?.to_string()),
            ("jwk", jwk.public_key().kid().to_string()),
        ],
        OrderClaims::Report { agent, report } => {
            let report = read_figures(level, report)?;
            let measured_at_ms = report.measured_at.to_string();
            let report = figures(&report);
            vec![
                command(agents::REPORT.kind),
                ("agent", agent_id(agent)?.to_string()),
                ("report.measured_at", measured_at_ms),
                ("report.phi", report.phi),
                ("report.coherence", report.coherence),
                ("report.stability", report.stability),
                ("report.divergence", report.divergence),
                ("report.consciousness_level", report.consciousness_level),
            ]
        }
        OrderClaims::Act { digest } => vec![command("act"), ("digest", digest.to_string())],
    })
}

fn figures(report: &Report) -> ReportClaims {
    let text = |ppb| Ppb(ppb).to_string();
    ReportClaims {
        measured_at: LedgerTime(report.measured_at).rfc3339(),
        phi: text(report.phi_ppb),
        coherence: text(report.coherence_ppb),
        stability: text(report.stability_ppb),
        divergence: text(report.divergence_ppb),
        consciousness_level: text(report.consciousness_level_ppb),
    }
}

fn read_figures(level: Level, claims: &ReportClaims) -> Result<Report, Refusal> {
    let figure = |field: &str, text: &str| {
        let number = level.fraction(text).map_err(|_| Refusal::invalid(field, Reason::NotAFigure(shorten(text, 40))));
        number.map(|Ppb(ppb)| ppb)
    };
    Ok(Report {
        measured_at: parse_time("report.measured_at", &claims.measured_at)?.0,
        phi_ppb: figure("report.phi", &claims.phi)?,
        coherence_ppb: figure("report.coherence", &claims.coherence)?,
        stability_ppb: figure("report.stability", &claims.stability)?,
        divergence_ppb: figure("report.divergence", &claims.divergence)?,
        consciousness_level_ppb: figure("report.consciousness_level", &claims.consciousness_level)?,
    })
}

/// The holders of the keys that the genesis document names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Authority {
    Administrator,
    Registrar,
}

impl Authority {
    const fn principal(self) -> Principal {
        match self {
            Self::Administrator => Principal::Administrator,
            Self::Registrar => Principal::Registrar,
        }
    }
}

/// The signer of a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OrderAuthor {
    /// An administrator or the registrar.
    Authority(Authority),
    Agent(AgentId),
}

impl OrderAuthor {
    fn parse(sub: &str) -> Result<Self, Refusal> {
        let mut authorities = [Authority::Administrator, Authority::Registrar].into_iter();
        match authorities.find(|authority| authority.principal().to_string() == sub) {
            Some(authority) => Ok(Self::Authority(authority)),
            None => agent_id(sub).map(Self::Agent),
        }
    }

    /// The principal on whose behalf the signed command is given.
    pub fn principal(&self) -> Principal {
        match self {
            Self::Authority(authority) => authority.principal(),
            Self::Agent(id) => Principal::Agent(id.clone()),
        }
    }
}

fn agent_id(text: &str) -> Result<AgentId, Refusal> {
    text.parse().map_err(|_| Refusal::unknown_agent(text))
}

fn shorten(text: &str, chars: usize) -> String {
    text.chars().take(chars).collect()
}

/// A parsed command. Its signature is not verified yet.
#[derive(Clone, Debug)]
pub struct CheckedOrder<'a> {
    /// The signed statement. Its signature is not verified yet.
    pub statement: Jws<'a>,
    pub signer: OrderAuthor,
    /// The statement's `jti`, if it has one. Used in clusters without a committee.
    pub jti: Option<String>,
    /// The command's `seq`, if it has one. Required in clusters with a committee.
    pub seq: Option<u64>,
    /// The first level at which all nodes accept the statement's form.
    pub level: Level,
    cluster_id: Digest,
    order: ClaimTexts,
    iat: i64,
    exp: Option<i64>,
}

impl<'a> CheckedOrder<'a> {
    /// Parses a statement, and checks everything that does not depend on the ledger's state.
    /// Returns the refusal for the client.
    pub fn parse(jws: &'a str) -> Result<Self, Refusal> {
        Self::at(Level::One, jws).or_else(|_| Self::at(Level::first(Level::accepts_common_claims), jws))
    }

    /// Like [`Self::parse`], but with the rules of one level.
    pub(crate) fn at(level: Level, jws: &'a str) -> Result<Self, Refusal> {
        let bad = |error| Refusal::bad_signature(&error);
        let statement = Jws::parse(jws, Typ::COMMAND, STATEMENT_BYTES_MAX).map_err(bad)?;
        let claims: CommandClaims = level.claims(&statement).map_err(bad)?;
        Ok(Self {
            statement,
            level,
            signer: OrderAuthor::parse(&claims.sub)?,
            jti: claims.jti,
            seq: claims.seq,
            cluster_id: claims.aud,
            order: members(level, &claims.order)?,
            iat: claims.iat,
            exp: claims.exp,
        })
    }

    /// Checks that the statement contains this command, for this cluster, and is valid at this time.
    /// Fails at the first field that differs, or if no valid statement can contain the command.
    pub fn check(&self, cluster_id: Digest, order: &Ordered, clock: impl Into<StatementClock>) -> Result<(), Refusal> {
        self.check_members(cluster_id, &order.members()?, clock.into())
    }

    pub(crate) fn check_members(
        &self,
        cluster_id: Digest,
        expected: &ClaimTexts,
        clock: StatementClock,
    ) -> Result<(), Refusal> {
        if self.cluster_id != cluster_id {
            return Err(Refusal::mismatch("aud", self.cluster_id, cluster_id));
        }
        let mut signed = self.order.iter();
        for (field, expected) in expected {
            let signed = signed.next().map_or("absent", |(_, signed)| signed);
            if signed != expected {
                return Err(Refusal::mismatch(field, signed, expected));
            }
        }
        check_order_times(self.iat, self.exp, clock)
    }

    /// Returns the command's `seq`.
    /// Fails if the statement has none.
    pub fn required_seq(&self) -> Result<u64, Refusal> {
        self.seq.ok_or_else(|| Refusal::invalid("seq", Reason::SeqMissing))
    }
}

impl TrustRoot {
    pub(crate) fn key_of(&self, authority: Authority, kid: &Kid) -> Result<PublicKey, Refusal> {
        match authority {
            Authority::Registrar => Ok(self.registrar),
            Authority::Administrator => {
                let mut keys = self.administrators.iter();
                let key = keys.find(|key| key.kid() == *kid).copied();
                key.ok_or(Refusal::BadSignature { reason: Reason::NoAdministratorsKey(*kid) })
            }
        }
    }
}

impl Genesis {
    /// Returns the key with which an authority must have signed a statement that names `kid`.
    /// Fails if no administrator has this key.
    pub fn key_of(&self, authority: Authority, kid: &Kid) -> Result<PublicKey, Refusal> {
        self.trust().key_of(authority, kid)
    }
}
