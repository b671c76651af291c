//! Signed commands of an author, an agent, an oracle, the registrar or an administrator.

use serde::{Deserialize, Serialize};

use crate::digest::Digest;
use crate::json::{OwnText, present};
use crate::key::Jwk;

/// A step in the life of a proposal that an author or administrator can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Step {
    /// Publishes a draft for comments.
    Review,
    /// Opens voting. The rules cannot change any more.
    Open,
    /// Withdraws an undecided proposal.
    Cancel,
    /// Closes voting and counts the votes now, if the policy allows it.
    Tally,
    /// Acknowledges that an approved proposal was carried out.
    Execute,
}

impl Step {
    /// The name in audit entries, routes and signed commands.
    pub const fn kind(self) -> &'static str {
        match self {
            Self::Review => "review",
            Self::Open => "open",
            Self::Cancel => "cancel",
            Self::Tally => "tally",
            Self::Execute => "execute",
        }
    }

    /// The past participle of the step for error messages, such as "opened".
    pub const fn participle(self) -> &'static str {
        match self {
            Self::Review => "put up for review",
            Self::Open => "opened",
            Self::Cancel => "cancelled",
            Self::Tally => "tallied",
            Self::Execute => "executed",
        }
    }
}

/// A signed command: the payload of [`crate::Typ::COMMAND`].
///
/// The JSON is flat: `command` names the [command](OrderClaims), whose members are next to it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "OrderMembers", into = "OrderMembers")]
pub struct CommandClaims {
    /// Cluster id.
    pub aud: Digest,
    /// The signer: an agent id, `administrator` or `registrar`.
    pub sub: String,
    pub order: OrderClaims,
    /// An id that is unique among the statements of this signer. Used only in clusters without a committee.
    pub jti: Option<String>,
    /// A number that increases with each command that the key signs. Used only in clusters with a committee.
    pub seq: Option<u64>,
    /// Time of signing.
    pub iat: i64,
    /// Expiry time.
    pub exp: Option<i64>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum OrderClaims {
    /// `command` is the [name](Step::kind) of the step.
    Step {
        step: Step,
        /// Proposal id.
        proposal: String,
    },
    /// `command` is `remove_agent`.
    RemoveAgent {
        /// Agent id.
        agent: String,
    },
    /// `command` is `replace_key`.
    ReplaceKey {
        /// Agent id.
        agent: String,
        /// The new key.
        jwk: Jwk,
    },
    /// `command` is `report`.
    Report {
        /// Id of the agent reported on.
        agent: String,
        report: ReportClaims,
    },
    /// `command` is `act`.
    Act {
        /// SHA-256 of the act's document.
        digest: Digest,
    },
}

/// An oracle's measurements: decimals between 0 and 1. They are text because the exact digits are
/// signed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReportClaims {
    /// Time of the measurement, in RFC 3339 format.
    pub measured_at: String,
    /// Integrated information.
    pub phi: String,
    pub coherence: String,
    pub stability: String,
    pub divergence: String,
    pub consciousness_level: String,
}

/// The values of `command`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum CommandName {
    Review,
    Open,
    Cancel,
    Tally,
    Execute,
    RemoveAgent,
    ReplaceKey,
    Report,
    Act,
}

impl CommandName {
    const fn of(step: Step) -> Self {
        match step {
            Step::Review => Self::Review,
            Step::Open => Self::Open,
            Step::Cancel => Self::Cancel,
            Step::Tally => Self::Tally,
            Step::Execute => Self::Execute,
        }
    }

    /// Names the members that a command with this `command` must have, for error messages.
    const fn members(self) -> &'static str {
        match self {
            Self::Review | Self::Open | Self::Cancel | Self::Tally | Self::Execute => "`proposal`",
            Self::RemoveAgent => "`agent`",
            Self::ReplaceKey => "`agent` and `jwk`",
            Self::Report => "`agent` and `report`",
            Self::Act => "`digest`",
        }
    }
}

/// The members of the JSON object.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct OrderMembers {
    aud: Digest,
    sub: String,
    command: CommandName,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    proposal: Option<String>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    agent: Option<String>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    jwk: Option<Jwk>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    report: Option<ReportClaims>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    digest: Option<Digest>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    jti: Option<String>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    seq: Option<u64>,
    iat: i64,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    exp: Option<i64>,
}

impl TryFrom<OrderMembers> for CommandClaims {
    type Error = OwnText<String>;

    fn try_from(members: OrderMembers) -> Result<Self, Self::Error> {
        let subject = (members.proposal, members.agent, members.jwk, members.report, members.digest);
        let step = |step, subject| match subject {
            (Some(proposal), None, None, None, None) => Some(OrderClaims::Step { step, proposal }),
            _ => None,
        };
        let order = match (members.command, subject) {
            (CommandName::Review, subject) => step(Step::Review, subject),
            (CommandName::Open, subject) => step(Step::Open, subject),
            (CommandName::Cancel, subject) => step(Step::Cancel, subject),
            (CommandName::Tally, subject) => step(Step::Tally, subject),
            (CommandName::Execute, subject) => step(Step::Execute, subject),
            (CommandName::RemoveAgent, (None, Some(agent), None, None, None)) => {
                Some(OrderClaims::RemoveAgent { agent })
            }
            (CommandName::ReplaceKey, (None, Some(agent), Some(jwk), None, None)) => {
                Some(OrderClaims::ReplaceKey { agent, jwk })
            }
            (CommandName::Report, (None, Some(agent), None, Some(report), None)) => {
                Some(OrderClaims::Report { agent, report })
            }
            (CommandName::Act, (None, None, None, None, Some(digest))) => Some(OrderClaims::Act { digest }),
            (CommandName::RemoveAgent | CommandName::ReplaceKey | CommandName::Report | CommandName::Act, _) => None,
        };
        let needed = members.command.members();
        Ok(Self {
            aud: members.aud,
            sub: members.sub,
            order: order.ok_or_else(|| {
                OwnText(format!(
                    "this `command` stands with {needed} and with no other of `proposal`, \
                     `agent`, `jwk`, `report` and `digest`"
                ))
            })?,
            jti: members.jti,
            seq: members.seq,
            iat: members.iat,
            exp: members.exp,
        })
    }
}

impl From<CommandClaims> for OrderMembers {
    fn from(claims: CommandClaims) -> Self {
        let (mut proposal, mut agent, mut jwk, mut report) = (None, None, None, None);
        let mut digest = None;
        let command = match claims.order {
            OrderClaims::Step { step, proposal: subject } => {
                proposal = Some(subject);
                CommandName::of(step)
            }
            OrderClaims::RemoveAgent { agent: subject } => {
                agent = Some(subject);
                CommandName::RemoveAgent
            }
            OrderClaims::ReplaceKey { agent: subject, jwk: key } => {
                (agent, jwk) = (Some(subject), Some(key));
                CommandName::ReplaceKey
            }
            OrderClaims::Report { agent: subject, report: figures } => {
                (agent, report) = (Some(subject), Some(figures));
                CommandName::Report
            }
            OrderClaims::Act { digest: document } => {
                digest = Some(document);
                CommandName::Act
            }
        };
        Self {
            aud: claims.aud,
            sub: claims.sub,
            command,
            proposal,
            agent,
            jwk,
            report,
            digest,
            jti: claims.jti,
            seq: claims.seq,
            iat: claims.iat,
            exp: claims.exp,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::json::{Limits, from_slice_strict};
    use crate::key::SecretKey;

    fn read(claims: &Value) -> Result<CommandClaims, String> {
        let text = claims.to_string();
        from_slice_strict(text.as_bytes(), Limits::default()).map_err(|error| error.stable_text())
    }

    fn order(command: &str, subject: Value) -> Value {
        let mut claims = json!({
            "aud": Digest::of("cluster"), "sub": "agent-7", "command": command,
            "iat": 1_800_000_000,
        });
        for (member, value) in subject.as_object().unwrap() {
            claims[member] = value.clone();
        }
        claims
    }

    fn report() -> Value {
        json!({
            "measured_at": "2027-12-31T23:59:59Z", "phi": "0.5", "coherence": "1",
            "stability": "0", "divergence": "0.25", "consciousness_level": "0.75",
        })
    }

    fn orders() -> Vec<Value> {
        let jwk = SecretKey::from_seed(&[1; 32]).public();
        let steps = ["review", "open", "cancel", "tally", "execute"];
        let steps = steps.map(|step| order(step, json!({"proposal": "prop_1"})));
        steps
            .into_iter()
            .chain([
                order("remove_agent", json!({"agent": "a"})),
                order("replace_key", json!({"agent": "a", "jwk": jwk})),
                order("report", json!({"agent": "a", "report": report()})),
                order("act", json!({"digest": Digest::of("document")})),
            ])
            .collect()
    }

    #[test]
    fn orders_are_written_as_they_are_read() {
        for mut claims in orders() {
            for (member, value) in [("jti", json!("1")), ("seq", json!(u64::MAX)), ("exp", json!(2))] {
                let read = read(&claims).unwrap();
                assert_eq!(serde_json::to_value(read).unwrap(), claims);
                claims[member] = value;
            }
            let read = read(&claims).unwrap();
            assert_eq!(serde_json::to_value(read).unwrap(), claims);
        }
    }

    #[test]
    fn missing_and_additional_members_of_an_order_are_rejected() {
        let others = [
            ("proposal", json!("prop_1")),
            ("agent", json!("a")),
            ("jwk", json!(SecretKey::from_seed(&[2; 32]).public())),
            ("report", report()),
            ("digest", json!(Digest::of("other"))),
        ];
        for good in orders() {
            for (member, value) in &others {
                let mut claims = good.clone();
                if claims.as_object_mut().unwrap().remove(*member).is_none() {
                    claims[member] = value.clone();
                }
                let words = read(&claims).unwrap_err();
                assert!(words.contains("this `command` stands with `"), "{words}");
            }
        }
    }

    #[test]
    fn members_of_an_order_are_required_typed_and_known() {
        for good in orders() {
            for (member, value) in good.as_object().unwrap() {
                let mut without = good.clone();
                without.as_object_mut().unwrap().remove(member);
                assert!(read(&without).is_err(), "{member}");
                for odd in [json!(null), json!([]), json!(false)] {
                    let mut claims = good.clone();
                    claims[member] = odd;
                    let words = read(&claims).unwrap_err();
                    assert!(words.contains(&format!("(/{member})")), "{value}: {words}");
                }
            }
            let mut more = good.clone();
            more["tenant"] = json!("t");
            assert!(read(&more).unwrap_err().contains("(/tenant): unknown field"));
        }
        let words = read(&order("vote", json!({"proposal": "prop_1"}))).unwrap_err();
        assert!(words.contains("expected one of `review`, `open`"), "{words}");
        for (member, value) in [("seq", json!(-1)), ("seq", json!("1")), ("seq", json!(1.0)), ("iat", json!(1.5))] {
            let mut claims = order("open", json!({"proposal": "prop_1"}));
            claims[member] = value;
            assert!(read(&claims).is_err(), "{member}");
        }
        let mut figures = report();
        figures["phi"] = json!(0.5);
        let claims = order("report", json!({"agent": "a", "report": figures}));
        assert!(read(&claims).unwrap_err().contains("(/report/phi)"));
    }
}
