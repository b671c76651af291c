//! Commands to try with a new cluster, which the user can copy and paste.

use std::fmt::Write as _;
use std::path::Path;
use std::time::Duration;

use aegis_client::Client;

use crate::operator::registrar::TrialAgent;
use crate::terminal::failure::Failure;
use crate::terminal::shell::quoted;

/// The cluster that the commands use.
pub(crate) struct TrialCluster<'s> {
    pub(crate) program: &'s str,
    pub(crate) admin_token: &'s Path,
    pub(crate) endpoints: &'s [&'s str],
    pub(crate) guests: &'s [TrialAgent],
    /// The leader's node number and process id.
    pub(crate) leader: Option<(u64, i32)>,
    /// A certified decision to verify, if the cluster has a committee.
    pub(crate) proven: Option<CertifiedDecision<'s>>,
}

/// A certified decision.
#[derive(Clone, Copy)]
pub(crate) struct CertifiedDecision<'p> {
    pub(crate) genesis: &'p Path,
    pub(crate) proposal: &'p str,
}

impl CertifiedDecision<'_> {
    /// The commands that save the certificate of the new decision, and verify it offline.
    fn verify(&self, file: &str) -> [String; 2] {
        [
            format!("aegis proposals certificate $P --wait --out {file}"),
            format!("aegis verify {file} --genesis {}", self.genesis()),
        ]
    }

    fn genesis(&self) -> String {
        quoted(&self.genesis.display().to_string())
    }
}

/// Returns the path by which this program was called, since the commands must call it in the same way.
pub(crate) fn program() -> String {
    std::env::args()
        .next()
        .unwrap_or_else(|| "aegis".to_owned())
}

/// Returns the leader's node number.
pub(crate) async fn leader(endpoints: &[&str]) -> Result<Option<u64>, Failure> {
    let endpoints: Vec<String> = endpoints
        .iter()
        .map(|&endpoint| endpoint.to_owned())
        .collect();
    let client = Client::new(&endpoints, None, None, Duration::from_secs(10))?;
    let status = client.status().await?.value;
    Ok(status.leader.map(|leader| leader.0))
}

/// Renders the commands, with comments.
pub(crate) fn commands(scene: &TrialCluster<'_>) -> String {
    let mut text = format!(
        "\nThe cluster is up. In another terminal:\n\n  \
         export AEGIS_ENDPOINT={}\n  export AEGIS_TOKEN_FILE={}\n",
        scene.endpoints.join(","),
        quoted(&scene.admin_token.display().to_string()),
    );
    if scene.program != "aegis" {
        writeln!(text, "  aegis() {{ {} \"$@\"; }}", quoted(scene.program))
            .expect("writing to a string cannot fail");
    }
    let ids: Vec<&str> = scene.guests.iter().map(|guest| guest.id.as_str()).collect();
    let mut step = |what: &str, commands: &[String]| {
        write!(text, "\n  # {what}\n").expect("writing to a string cannot fail");
        for command in commands {
            writeln!(text, "  {command}").expect("writing to a string cannot fail");
        }
    };
    let look = ["aegis status".to_owned()].into_iter();
    let both = scene.proven.map(|_| "aegis committee status".to_owned());
    step("Show its state", &look.chain(both).collect::<Vec<_>>());
    let decide = |title: &str, file: &str| {
        let certified = scene.proven.map(|proven| proven.verify(file));
        [propose(&ids, title)]
            .into_iter()
            .chain(scene.guests.iter().map(|guest| vote(guest, "for")))
            .chain(certified.into_iter().flatten())
            .chain(["aegis results $P".to_owned()])
            .collect::<Vec<_>>()
    };
    let verified = match scene.proven {
        Some(_) => "; verify the certificate offline, with the genesis document alone",
        None => "",
    };
    step(
        &format!("Propose, and let three agents decide{verified}"),
        &decide("Lunch at noon", "lunch.certificate"),
    );
    if let Some(proven) = &scene.proven {
        let (id, genesis) = (proven.proposal, proven.genesis());
        step(
            "Count a decision again offline, from every voter's signed ballot",
            &[
                format!("aegis proposals bundle {id} --out {id}.bundle"),
                format!("aegis verify --bundle {id}.bundle --genesis {genesis}"),
            ],
        );
    }
    if let Some((id, pid)) = scene.leader {
        let validator = scene.proven.map_or("", |_| " and is a validator");
        let kill = [format!("kill -9 {pid}")].into_iter();
        let look = scene.proven.map(|_| "aegis committee status".to_owned());
        step(
            &format!("Kill node {id}, which leads now{validator}, and decide again"),
            &kill
                .chain(decide("Still here", "killed.certificate"))
                .chain(look)
                .collect::<Vec<_>>(),
        );
    }
    step(
        "Save a snapshot and check it, and verify the audit log",
        &[
            "aegis snapshot save aegis.snapshot".to_owned(),
            "aegis snapshot status aegis.snapshot".to_owned(),
            "aegis audit verify".to_owned(),
        ],
    );
    text.truncate(text.trim_end().len());
    text
}

fn propose(electorate: &[&str], title: &str) -> String {
    format!(
        "P=$(aegis propose --quiet --open --title {} --electorate {})",
        quoted(title),
        electorate.join(",")
    )
}

fn vote(guest: &TrialAgent, choice: &str) -> String {
    format!(
        "aegis vote --agent {} --key {} $P {choice}",
        guest.id,
        quoted(&guest.key_file.display().to_string())
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_printed_commands_can_be_pasted_into_a_shell() {
        let guest = |number: u8| TrialAgent {
            id: format!("demo-{number}").parse().unwrap(),
            key_file: format!("my data/demo-{number}.pem").into(),
        };
        let scene = TrialCluster {
            program: "./target/aegis",
            admin_token: Path::new("my data/admin.token"),
            endpoints: &["http://127.0.0.1:8003", "http://127.0.0.1:8013"],
            guests: &[guest(1), guest(2)],
            leader: Some((2, 4711)),
            proven: Some(CertifiedDecision {
                genesis: Path::new("my data/genesis.json"),
                proposal: "prop_1",
            }),
        };
        let text = commands(&scene);
        for line in [
            "  export AEGIS_ENDPOINT=http://127.0.0.1:8003,http://127.0.0.1:8013\n",
            "  export AEGIS_TOKEN_FILE='my data/admin.token'\n",
            "  aegis() { ./target/aegis \"$@\"; }\n",
            "  P=$(aegis propose --quiet --open --title 'Lunch at noon' --electorate demo-1,demo-2)\n",
            "  aegis vote --agent demo-2 --key 'my data/demo-2.pem' $P for\n",
            "  kill -9 4711\n",
            "  aegis proposals certificate $P --wait --out lunch.certificate\n",
            "  aegis verify lunch.certificate --genesis 'my data/genesis.json'\n",
            "  aegis verify --bundle prop_1.bundle --genesis 'my data/genesis.json'\n",
            "  aegis proposals certificate $P --wait --out killed.certificate\n",
        ] {
            assert!(text.contains(line), "{text}");
        }
        let calm = commands(&TrialCluster {
            leader: None,
            proven: None,
            program: "aegis",
            ..scene
        });
        assert!(
            !calm.contains("kill") && !calm.contains("aegis()") && !calm.contains("genesis"),
            "{calm}"
        );
    }

    #[test]
    fn a_shell_reads_quoted_words_unchanged() {
        for (word, expected) in [
            ("data/demo/demo-1.pem", "data/demo/demo-1.pem"),
            ("Lunch at noon", "'Lunch at noon'"),
            ("it's", r"'it'\''s'"),
            ("", "''"),
            ("$(rm)", "'$(rm)'"),
        ] {
            assert_eq!(quoted(word), expected);
        }
    }
}
