//! Exit codes and advice for failed requests to the cluster.

use aegis_answers::cluster::LevelUnknown;
use aegis_answers::{ItemRefused, ProblemDocument};
use aegis_client::{ClientError, CommandKeyError, ProposingError, TrustError, UnreachableCause};
use jiff::Timestamp;
use serde_json::json;

use crate::connection::verification::VerifiedFiles;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::text_file::json_fault;

const APPOINTED_COMMITTEE: &str = "the key cannot be checked. If administrators have appointed a new \
    committee, get their file from somebody you trust, and add it with --accept-founding FILE";

impl From<ClientError> for Failure {
    fn from(error: ClientError) -> Self {
        match error {
            ClientError::OnlyReads => {
                let what = "--stale is only for commands that read, and this one makes a change";
                Self::say(Exit::Usage, what).advise("leave out --stale")
            }
            ClientError::RivalIncarnations { .. } => {
                Self::say(Exit::Negative, &error).advise("name only the nodes of one incarnation with --endpoint")
            }
            ClientError::Genesis(error) => Self::context("the node's genesis document")(error),
            ClientError::UncheckedKey(error) => Self::from(*error).noting("nothing was signed"),
            ClientError::Untyped(error) => Self::from(*error).advise("to create it, give its type"),
            ClientError::Proposing(ProposingError::Json { text, source }) => json_fault("the document", &text, &source),
            ClientError::Trust(TrustError::Bundle { bundle, genesis, source }) => {
                let (verified, genesis) = (bundle.as_path(), Some(genesis.as_path()));
                VerifiedFiles { verified, genesis }.failure(*source)
            }
            ClientError::Refused(ref problem) | ClientError::Unserved { ref problem, .. } => {
                let problem = json!(problem);
                Self::of_request(error).with_problem(Some(problem))
            }
            ClientError::ItemRefused(error) => error.into(),
            error => Self::of_request(error),
        }
    }
}

impl Failure {
    /// The error code, if the failure is that a node refused a request.
    pub(crate) fn refusal(&self) -> Option<&str> {
        self.error::<ClientError>()?.refusal()
    }

    fn of_request(error: ClientError) -> Self {
        if let ClientError::Refused(problem) = &error
            && let Some(advice) = clock(problem, Timestamp::now())
        {
            return Self::new(Exit::Failed, error).advise(advice);
        }
        let (exit, advice) = match &error {
            ClientError::Endpoint { .. }
            | ClientError::RevealingBallot
            | ClientError::NotAddable(_)
            | ClientError::DownloadToOutput
            | ClientError::RepeatedApprover
            | ClientError::TooFewApprovers { .. } => (Exit::Usage, None),
            ClientError::Unreachable { .. } | ClientError::Unserved { .. } if error.may_take_effect() => (
                Exit::Unreachable,
                Some(
                    "the request may still take effect, for example when a node that is cut off returns; `aegis status` \
                     shows which nodes work",
                ),
            ),
            ClientError::Unreachable { cause, .. } => (Exit::Unreachable, Some(how_to_reach(*cause))),
            ClientError::Unserved { problem, .. } => (
                Exit::Unreachable,
                match problem.code.as_str() {
                    "no_leader" => Some(
                        "`aegis status` shows which nodes must come back; until then, --stale reads the data of a \
                         single node",
                    ),
                    "level_not_served" => None,
                    _ => (problem.status == 503)
                        .then_some("a majority of the voting nodes must run and reach each other"),
                },
            ),
            ClientError::Refused(problem) => (
                match problem.status {
                    404 => Exit::NotFound,
                    _ => Exit::Failed,
                },
                match problem.code.as_str() {
                    "unauthenticated" => Some(
                        "give a token with --token-file or AEGIS_TOKEN_FILE; to read and vote, an agent's full id in \
                         AEGIS_AGENT and its key in AEGIS_KEY_FILE are enough",
                    ),
                    "not_open" => Some("`aegis proposal open ID` opens voting, and so does --open of `aegis propose`"),
                    "unknown_proposal" => Some("`aegis proposal list` shows the ids, which look like prop_17"),
                    "unknown_agent" | "unknown_voter" => {
                        Some("`aegis agent list` shows all ids; in a space, an id begins with the space's id")
                    }
                    _ => None,
                },
            ),
            ClientError::Unknown { .. } | ClientError::TooFew { .. } => {
                (Exit::Failed, Some("check whether it took effect before you try again"))
            }
            ClientError::WrongBallotForm { .. } => {
                (Exit::Failed, Some("the node is faulty or dishonest: name another one with --endpoint"))
            }
            ClientError::NoAgentId => (Exit::Usage, Some("for example: aegis agent register alice --key alice.pem")),
            ClientError::LevelUnknown(_) => (Exit::NotFound, None),
            ClientError::CommandKey(CommandKeyError::NeedsToken { .. }) => {
                (Exit::Usage, Some("leave out --agent and --key, and pass the file with a token in --token-file"))
            }
            ClientError::CommandKey(CommandKeyError::Missing { .. }) => (
                Exit::Usage,
                Some(
                    "pass --agent ID and --key FILE, --registrar-key FILE or --administrator-key FILE; \
                     `aegis init` created registrar.pem and administrator.pem in the folder `operator`",
                ),
            ),
            ClientError::Trust(TrustError::Founding { .. } | TrustError::ReplacedCommittee) => (Exit::Negative, None),
            ClientError::Trust(TrustError::Forged(_)) => {
                (Exit::Negative, Some("do not trust this node's answer; try another node"))
            }
            ClientError::Trust(TrustError::UnknownCommittee(_)) => (Exit::Failed, Some(APPOINTED_COMMITTEE)),
            _ => (Exit::Failed, None),
        };
        let failure = Self::new(exit, error);
        match advice {
            Some(advice) => failure.advise(advice),
            None => failure,
        }
    }
}

impl From<ItemRefused> for Failure {
    fn from(error: ItemRefused) -> Self {
        let problem = json!({"code": error.code, "detail": error.detail});
        Self::failed(error).with_problem(Some(problem))
    }
}

impl From<LevelUnknown> for Failure {
    fn from(error: LevelUnknown) -> Self {
        Self::new(Exit::NotFound, error)
    }
}

/// Advice to set this machine's clock, if it differs from the ledger's time by a minute or more.
fn clock(problem: &ProblemDocument, now: Timestamp) -> Option<String> {
    let ahead_s = now.duration_since(problem.ledger_time?.timestamp()).as_secs();
    let (off, way) = match ahead_s {
        // Nodes accept statements from clocks that are less than a minute off.
        -59..60 => return None,
        60.. => (ahead_s, "fast"),
        _ => (ahead_s.saturating_neg(), "slow"),
    };
    Some(format!("this machine's clock is {off} s {way}: set it, for example with `timedatectl set-ntp true`"))
}

/// Advice for the case that no node could be reached.
const fn how_to_reach(cause: UnreachableCause) -> &'static str {
    match cause {
        UnreachableCause::CertificateName => {
            "the node's certificate is for another name or address: use that one in --endpoint, or make a certificate for \
             this one with `aegis init --renew ID --host HOST`"
        }
        UnreachableCause::CertificateTime => {
            "check this machine's clock; if it is right, make a new certificate for the node with `aegis init --renew ID`"
        }
        UnreachableCause::UntrustedCertificate => {
            "name the authority that signed the nodes' certificates with --ca-file or AEGIS_CA_FILE: the file ca.pem that \
             `aegis init` created"
        }
        _ => "check that a node is running, and name the nodes with --endpoint or AEGIS_ENDPOINT",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_advice_says_how_far_the_clock_is_off() {
        let ledger_time: Timestamp = "2027-01-01T00:00:00Z".parse().unwrap();
        let problem = ProblemDocument {
            ledger_time: Some(serde_json::from_value(ledger_time.to_string().into()).unwrap()),
            ..ProblemDocument::default()
        };
        for (now, expected) in [
            ("2027-01-01T00:02:00Z", Some("clock is 120 s fast")),
            ("2026-12-31T23:00:00Z", Some("clock is 3600 s slow")),
            // The clock is right, and the statement is old for another reason.
            ("2027-01-01T00:00:30Z", None),
        ] {
            let told = clock(&problem, now.parse().unwrap());
            assert_eq!(told.is_some(), expected.is_some(), "{told:?}");
            assert!(told.unwrap_or_default().contains(expected.unwrap_or("")));
        }
        assert_eq!(clock(&ProblemDocument::default(), ledger_time), None);
    }

    #[test]
    fn the_advice_depends_on_why_no_node_was_reached() {
        for (cause, advice) in [
            (UnreachableCause::CertificateName, "aegis init --renew ID --host HOST"),
            (UnreachableCause::CertificateTime, "this machine's clock"),
            (UnreachableCause::UntrustedCertificate, "--ca-file"),
            (UnreachableCause::Network, "--endpoint"),
            (UnreachableCause::LostAnswer, "may still take effect"),
        ] {
            let said = Failure::from(ClientError::Unreachable { tried: Vec::new(), cause }).to_string();
            assert!(said.contains(advice), "{said}");
        }
    }

    #[test]
    fn each_refusal_has_an_exit_code_and_perhaps_advice() {
        for (status, code, exit, advice) in [
            (404, "unknown_vote", Exit::NotFound, None),
            (409, "already_voted", Exit::Failed, None),
            (
                409,
                "not_open",
                Exit::Failed,
                Some("`aegis proposal open ID` opens voting, and so does --open of `aegis propose`"),
            ),
        ] {
            let problem = ProblemDocument {
                status,
                code: code.to_owned(),
                detail: "no".to_owned(),
                ..ProblemDocument::default()
            };
            let failure = Failure::from(ClientError::Refused(Box::new(problem)));
            let advice = advice.map_or_else(String::new, |advice| format!("\n{advice}"));
            assert_eq!(failure.to_string(), format!("no [{code}]{advice}"));
            assert_eq!((failure.exit(), failure.refusal()), (exit, Some(code)));
        }
    }

    #[test]
    fn errors_without_a_refusal_have_exit_codes_too() {
        let endpoint = String::new;
        let problem = Box::new(ProblemDocument::default());
        for (error, exit) in [
            (ClientError::OnlyReads, Exit::Usage),
            (ClientError::RepeatedApprover, Exit::Usage),
            (CommandKeyError::Missing { command: endpoint(), signers: endpoint() }.into(), Exit::Usage),
            (ClientError::UncheckedKey(Box::new(TrustError::ReplacedCommittee.into())), Exit::Negative),
            (ClientError::TooFewApprovers { need: 2, named: 1 }, Exit::Usage),
            (ClientError::Unreachable { tried: Vec::new(), cause: UnreachableCause::Network }, Exit::Unreachable),
            (ClientError::Unserved { endpoint: endpoint(), problem }, Exit::Unreachable),
            (ClientError::Unknown { endpoint: endpoint(), reason: endpoint() }, Exit::Failed),
            (ClientError::Endpoint { text: endpoint(), reason: endpoint() }, Exit::Usage),
        ] {
            assert_eq!(Failure::from(error).exit(), exit);
        }
    }
}
