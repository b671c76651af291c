//! A federation of three levels across two clusters, as its people run it.
//!
//! `team` is a body in the private space `region` of its own cluster. `north` is a body of that space, and votes in
//! another cluster.

use std::fs::{self, File};
use std::io::BufRead as _;
use std::path::Path;
use std::process::{Command, Output, Stdio};

use aegis_client::{Client, Signer};
use aegis_files::secret;
use serde_json::Value;

use crate::extensions::examples::Dev;
use crate::support::cluster::{PATIENCE, bin, client, eventually, read};
use crate::support::files::project;
use crate::support::probes::{ON_A_FREE_PORT, Probes};
use crate::support::running::Running;

/// A space of a cluster. Its commands run in the test's folder.
#[derive(Clone, Copy)]
struct Place<'p> {
    dev: &'p Dev,
    space: &'p str,
    dir: &'p Path,
}

/// An agent's id, and the file with its key.
type Member<'m> = (&'m str, &'m str);

fn as_agent<'w>(words: &[&'w str], (id, key): Member<'w>) -> Vec<&'w str> {
    [words, &["--agent", id, "--key", key]].concat()
}

impl Place<'_> {
    fn command(self, words: &[&str]) -> Command {
        let mut command = Command::new(bin());
        command
            .args(words)
            .env("AEGIS_ENDPOINT", self.dev.text("endpoint"))
            .env("AEGIS_TOKEN_FILE", self.dev.text("token_file"))
            .env("AEGIS_REGISTRAR_KEY", self.dev.text("registrar_key"))
            .env("AEGIS_SPACE", self.space)
            .current_dir(self.dir);
        command
    }

    fn run(self, words: &[&str]) -> Output {
        self.command(words).output().unwrap()
    }

    fn ok(self, words: &[&str]) -> String {
        let output = self.run(words);
        let stderr = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{words:?}: {stderr}");
        String::from_utf8(output.stdout).unwrap().trim().to_owned()
    }

    fn json(self, words: &[&str]) -> Option<Value> {
        serde_json::from_slice(&self.run(&[&["-o", "json"], words].concat()).stdout).ok()
    }

    fn start(self, words: &[&str], log: &str) -> Running {
        let log = File::options().append(true).create(true).open(self.dir.join(log)).unwrap();
        let mut command = self.command(words);
        command.stdin(Stdio::null()).stdout(log.try_clone().unwrap()).stderr(log);
        Running(command.spawn().unwrap())
    }

    /// Waits for the open proposal with this title.
    async fn open(self, title: &str) -> String {
        eventually(&format!("{title} is open in {}", self.space), async || {
            let list = self.json(&["proposals", "--status", "voting"])?;
            let found = list["proposals"].as_array()?.iter().find(|it| it["title"] == title)?;
            Some(found["proposal_id"].as_str()?.to_owned())
        })
        .await
    }

    async fn vote(self, title: &str, votes: &[(Member<'_>, &str)]) -> String {
        let proposal = self.open(title).await;
        for (member, choice) in votes {
            self.ok(&as_agent(&["vote", &proposal, choice], *member));
        }
        proposal
    }

    /// Creates a body, and lets it join its parent. Two members approve both. Returns its id in the parent.
    async fn add_body(self, name: &str, create: &[&str], join: &[&str], [relay, a, b]: [Member<'_>; 3]) -> String {
        let words = ["signer", "create", name, "--kind", "ballot", "--relay", relay.0];
        self.ok(&[&words, create].concat());
        let approvals = [(a, "for"), (b, "for")];
        self.vote(&format!("Create the signer {name}"), &approvals).await;
        eventually("the body has a key", async || {
            self.json(&["signer", "show", name])?["public_key"].as_object().map(drop)
        })
        .await;
        let join = as_agent(&[&["federation", "join", name, "--dir", name], join].concat(), relay);
        // The command is killed while it waits for the members, and continues when it is run again.
        let (waiting, title) = (self.start(&join, "join.log"), format!("Let {name} join its parent"));
        self.open(&title).await;
        drop(waiting);
        self.vote(&title, &approvals).await;
        let joined = eventually("the body has joined", async || self.json(&join)).await;
        joined["agent_id"].as_str().unwrap().to_owned()
    }

    fn relay(self, name: &str, relay: Member<'_>) -> Running {
        self.start(&as_agent(&["federation", "serve", "--dir", name], relay), &format!("{name}.log"))
    }

    async fn save_bundle(self, proposal: &str, file: &str) {
        eventually(&format!("{proposal} is certified in {}", self.space), async || {
            let saved = self.run(&["proposals", "bundle", proposal, "--out", file]);
            saved.status.success().then_some(())
        })
        .await;
    }

    /// Submits a changed copy of a proposal, and returns the status and the text of the refusal.
    async fn refusal_of_copy(self, proposal: &str, (id, key): Member<'_>, change: (&str, &str)) -> (u16, String) {
        drop(client(PATIENCE));
        let token = secret::read(Path::new(self.dev.text("token_file"))).unwrap();
        let api = Client::new(&[self.dev.text("endpoint").to_owned()], Some(&token), None, PATIENCE).unwrap();
        let document = api.document(proposal).await.unwrap().body;
        let document = str::from_utf8(&document).unwrap().replace(change.0, change.1);
        let (id, key) = (id.parse().unwrap(), secret::read_key(Path::new(key)).unwrap());
        match api.submit_signed(&document, Signer { id: &id, key: &key }).await {
            Err(aegis_client::ClientError::Refused(problem)) => (problem.status, problem.detail),
            other => panic!("{:?}", other.map(|answer| answer.value)),
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_levels_across_two_clusters_reach_the_result_of_a_hand_count() {
    aegis_testkit::needs!("python3-cryptography");
    let (folder, [upper, lower]) = (tempfile::tempdir().unwrap(), [Dev::start(), Dev::start()]);
    let place = |dev, space| Place { dev, space, dir: folder.path() };
    let (top, region, team) = (place(&upper, "default"), place(&lower, "region"), place(&lower, "default"));
    let ([t1, t2, t3], [d1, d2, d3]) = ([0, 1, 2].map(|n| lower.agent(n)), [0, 1, 2].map(|n| upper.agent(n)));
    let [clerk, r1, r2] = [("clerk", "clerk.pem"), ("r1", "r1.pem"), ("r2", "r2.pem")];
    team.ok(&["space", "create", "region"]);
    for (id, key) in [clerk, r1, r2] {
        region.ok(&["keygen", key]);
        let registered = region.json(&["agent", "register", id, "--key", key]).unwrap();
        if id == clerk.0 {
            region.ok(&["space", "role", registered["agent_id"].as_str().unwrap(), "owner"]);
        }
    }

    let with_key = ["--registrar-key", lower.text("registrar_key"), "--parent-space", "region"];
    let people = [t1.0, t2.0, t3.0].join(",");
    let team_id = team.add_body("team", &["--of", &people], &with_key, [t1, t2, t3]).await;
    let (_registrar, mut said) = Running::start(&mut top.command(&["registrar", "serve", "--listen", "127.0.0.1:0"]));
    let mut line = String::new();
    said.read_line(&mut line).unwrap();
    let url = line.split_whitespace().last().unwrap();
    let link = top.ok(&["registrar", "invite", "--name", "Région Nord", "--public-url", url]);
    let people = format!("r1,r2,{team_id}");
    let create = ["--of", &people, "--parent", upper.text("genesis")];
    region.add_body("north", &as_agent(&create, clerk), &[&link], [clerk, r1, r2]).await;

    let propose = |words: &[&str]| top.ok(&[&["propose", "--quiet", "--open"], words].concat());
    let candidates = ["--option", "Zoë Ek", "--option", "Arm, Ada"];
    let chair = propose(&[&["--title", "The chair", "--method", "plurality"], &candidates[..]].concat());
    let roof = propose(&["--title", "A new roof"]);
    propose(&["--title", "A hidden vote", "--hide-results"]);

    // The relays are killed once they have asked their bodies, and later run twice.
    let relays = [region.relay("north", clerk), team.relay("team", t1)];
    let (asked, _) = (team.open("A new roof").await, team.open("The chair").await);
    drop(relays);
    for (author, change, status, text) in [
        (t1, ("", ""), 409, "already been asked"),
        (t2, ("", ""), 422, "only the relay"),
        (t1, ("A new roof", "No new roof"), 422, "do not make up the parent's document"),
    ] {
        let refusal = team.refusal_of_copy(&asked, author, change).await;
        assert!(refusal.0 == status && refusal.1.contains(text), "{refusal:?}");
    }
    let cancelled = team.run(&as_agent(&["proposals", "cancel", &asked], t1));
    assert!(String::from_utf8_lossy(&cancelled.stderr).contains("the relay cannot cancel"), "{cancelled:?}");

    let (zoe, ada) = ("Zoë Ek", "Arm, Ada");
    top.vote("The chair", &[(d1, zoe), (d2, ada), (d3, "abstain")]).await;
    top.vote("A new roof", &[(d1, "for"), (d2, "against"), (d3, "abstain")]).await;
    let of_region = region.vote("The chair", &[(r1, zoe), (r2, ada)]).await;
    region.vote("A new roof", &[(r1, "for"), (r2, "against")]).await;
    let of_team = team.vote("The chair", &[(t1, zoe), (t2, ada), (t3, ada)]).await;
    team.vote("A new roof", &[(t1, "for"), (t2, "against"), (t3, "against")]).await;
    let _relays = [0, 1].map(|_| [region.relay("north", clerk), team.relay("team", t1)]);

    top.save_bundle(&chair, "top.bundle").await;
    top.save_bundle(&roof, "roof.bundle").await;
    let results = top.ok(&["results", &chair, &roof]);
    for expected in [
        "Winner: Arm, Ada",
        "Région Nord  Arm, Ada  1 for Zoë Ek, 2 for Arm, Ada, of 3 members",
        &format!("{roof}  rejected"),
        "Région Nord  against  1 for, 2 against, of 3 members",
    ] {
        assert!(results.contains(expected), "{expected}: {results}");
    }
    let page = client(PATIENCE).get(format!("{}/{roof}", upper.text("endpoint"))).send().await.unwrap();
    assert!(page.text().await.unwrap().contains("1 for, 2 against, of 3 members"));
    let skips_the_hidden_vote = async |log: &str| {
        eventually("the relay has skipped the hidden vote", async || {
            read(&folder.path().join(log)).contains("skipped: a body cannot vote in a secret").then_some(())
        })
        .await;
    };
    skips_the_hidden_vote("north.log").await;

    region.save_bundle(&of_region, "north.bundle").await;
    team.save_bundle(&of_team, "team.bundle").await;
    let verify = |bundle, with: &[&str]| {
        top.run(&[&["verify", "--bundle", bundle, "--genesis", upper.text("genesis")], with].concat())
    };
    let all = verify("top.bundle", &["--with", "team.bundle", "--with", "north.bundle"]);
    let said = String::from_utf8_lossy(&all.stdout);
    assert!(all.status.success() && said.matches("ok   body's decision").count() == 2, "{all:?}");
    for (bundle, with) in [("top.bundle", "team.bundle"), ("roof.bundle", "north.bundle")] {
        assert_eq!(verify(bundle, &["--with", with]).status.code(), Some(5), "{bundle} {with}");
    }
    // This verifier knows nothing of federations.
    for (dev, bundle) in [(&upper, "top.bundle"), (&lower, "north.bundle")] {
        let mut python = Command::new("/usr/bin/python3");
        python.arg("-B").arg(project("examples/verify_bundle.py")).arg(dev.text("genesis"));
        let output = python.arg(folder.path().join(bundle)).output().unwrap();
        assert!(output.status.success(), "{output:?}");
    }
    let mode = fs::metadata(folder.path().join("north/north.parent.json")).unwrap().permissions();
    assert_eq!(std::os::unix::fs::PermissionsExt::mode(&mode) & 0o777, 0o600);

    let serve = [&["federation", "serve", "--dir", "north"][..], &ON_A_FREE_PORT].concat();
    let _watched = region.start(&as_agent(&serve, clerk), "watched.log");
    let probes = Probes::in_log(&folder.path().join("watched.log")).await;
    // If the parent stopped while the relay reads that vote, the task `votes:north` would be behind too.
    skips_the_hidden_vote("watched.log").await;
    probes.until_ready().await;
    drop(upper);
    probes.until_behind(&["parent:north"]).await;
}
