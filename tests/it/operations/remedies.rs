//! Pastes the commands in the remedies of `aegis doctor` into a shell, and checks that they solve the problems.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use aegis_answers::RemedyCommand;
use aegis_crypto::{Digest, Jwk};
use aegis_testkit::secret;
use serde_json::{Value, json};

use crate::operations::autopilot::add_learner;
use crate::support::ballot::BallotTerms;
use crate::support::clock::WrongClock;
use crate::support::cluster::{Cluster, bin, eventually, read};
use crate::support::committee::certificate;
use crate::support::doctor::{diagnosis, examine_node, finding, with_code};
use crate::support::files::project;
use crate::support::histories::Fork;

/// The proposal whose vote is halted.
const HALTED: &str = "prop_2";

/// Declares the tests, each with the commands that it must paste. This does not compile if a command is missing.
macro_rules! pasted_by {
    ($($test:ident: $($command:ident),+;)+) => {
        const fn name(command: RemedyCommand<'_>) -> &'static str {
            #[expect(unreachable_patterns, reason = "several tests paste the same command")]
            match command {
                $($(RemedyCommand::$command { .. } => stringify!($command),)+)+
                // This needs a leader that lies, so the scenario `a_leader_that_drops_ballots_is_replaced` pastes it.
                RemedyCommand::Trust { .. } => "Trust",
                // The scenarios `p1_…` and `op3_…` set a node back, and restore twice.
                RemedyCommand::RotateKey { .. } => "RotateKey",
                RemedyCommand::RestoreOldData { .. } => "RestoreOldData",
                // The simulated operator in `obedience` pastes it.
                RemedyCommand::RestoreSnapshot => "RestoreSnapshot",
            }
        }

        mod pasted {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            async fn $test() {
                let mut shell = super::Shell::default();
                super::$test(&mut shell).await;
                $(assert!(shell.pasted.contains(stringify!($command)), "{} was not pasted", stringify!($command));)+
            })+
        }
    };
}

pasted_by! {
    a_lost_node_is_replaced: ExamineNode, AddSuccessor, Replace, RestoreSurvivor, RemoveFolder, RenewFor;
    a_standby_is_added_and_removed: AddNode, RemoveNode;
    a_lost_witness_is_replaced: AddSuccessor, Replace;
    a_committee_without_a_quorum_is_replaced: Found;
    a_founding_over_a_working_committee_raises_an_alarm: RemoveFile;
    the_level_is_released_and_raised: ReleaseLevel, RaiseLevel;
    wrong_clocks_are_corrected: Status, CorrectTime;
    a_forked_history_is_restored_with_its_certificate: RestoreFromNodes;
    a_halted_vote_is_counted_and_repeated: ListHalted, Resume;
    a_club_without_deciders_names_them: NameDeciders;
    ten_years_of_neglect_are_repaired: Autopilot, Renew, CommitteeStatus, SaveSnapshot;
}

#[test]
fn alarms_and_findings_name_commands_only_through_their_type() {
    let mut folders = vec![project("src"), project("storage")];
    let mut checked = 0;
    while let Some(folder) = folders.pop() {
        for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
            let text = read(&path);
            if path.file_stem().is_some_and(|name| name == "tests") {
                continue;
            } else if path.is_dir() {
                folders.push(path);
            } else if ["Finding::new(", "Alarm::new(", ".with_remedy("].iter().any(|call| text.contains(call)) {
                let mut code = text.lines().filter(|line| !line.trim_start().starts_with("//"));
                let written = code.find(|line| line.contains("`aegis "));
                assert_eq!(written, None, "{}: use RemedyCommand", path.display());
                checked += 1;
            }
        }
    }
    assert!(checked > 5, "only {checked} files were checked");
}

/// An operator's shell, which remembers what was pasted.
#[derive(Default)]
struct Shell {
    pasted: BTreeSet<&'static str>,
}

impl Shell {
    fn paste(&mut self, cluster: &Cluster, finding: &Value, command: RemedyCommand<'_>) -> String {
        self.paste_with(cluster, finding, command, |_| {})
    }

    /// Copies a command from the remedy of a finding, and runs it. A new machine is the one of node 4.
    fn paste_with(
        &mut self,
        cluster: &Cluster,
        finding: &Value,
        command: RemedyCommand<'_>,
        alter: impl Fn(&mut Command),
    ) -> String {
        let dir = cluster.data().canonicalize().unwrap();
        let expected = command.line().replace(" DIR", &format!(" {}", dir.display()));
        let mut parts = finding["remedy"].as_str().unwrap().split('`');
        let line = parts.find(|part| part.starts_with(&expected));
        let line = line.unwrap_or_else(|| panic!("{expected} is not in {finding}"));
        let line = line.replace("--host HOST", &format!("--host {}", cluster.ip(4)));
        let line = line.replace("PROPOSAL", HALTED).replace("AGENTS", "a1,a2,a3");
        // These commands ask for confirmation on a terminal.
        let consent = match command {
            RemedyCommand::CorrectTime
            | RemedyCommand::Found { .. }
            | RemedyCommand::RemoveNode { .. }
            | RemedyCommand::Replace { .. } => " --yes",
            _ => "",
        };
        self.pasted.insert(name(command));
        run(cluster, &format!("{line}{consent}"), alter)
    }
}

/// Runs a line in a shell with the two variables of the manual. It must succeed. Returns all that it printed.
fn run(cluster: &Cluster, line: &str, alter: impl Fn(&mut Command)) -> String {
    let folder = Path::new(bin()).parent().unwrap().display();
    let mut shell = Command::new("sh");
    shell
        .args(["-c", line])
        .current_dir(cluster.dir.path())
        .env("PATH", format!("{folder}:{}", std::env::var("PATH").unwrap()))
        .env("AEGIS_ENDPOINT", cluster.endpoints())
        .env("AEGIS_TOKEN_FILE", cluster.token_file());
    alter(&mut shell);
    let output = shell.output().unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success(), "{line}: {text}");
    text
}

fn line_with<'a>(text: &'a str, word: &str) -> &'a str {
    let line = text.lines().find(|line| line.contains(word));
    line.unwrap_or_else(|| panic!("{word} is not in {text}"))
}

async fn is_gone(cluster: &Cluster, code: &str) {
    eventually(&format!("the doctor no longer finds {code}"), async || {
        with_code(&diagnosis(cluster, |_| {})?, code).is_none().then_some(())
    })
    .await;
}

/// Waits until the doctor finds a problem whose remedy contains these words.
async fn advised(cluster: &Cluster, words: &str) -> Value {
    eventually(&format!("the doctor advises {words}"), async || {
        let found = diagnosis(cluster, |_| {})?;
        let mut findings = found["findings"].as_array()?.iter();
        findings.find(|finding| finding["remedy"].as_str().unwrap().contains(words)).cloned()
    })
    .await
}

fn start_in_zones(cluster: &mut Cluster, zones: &[&str]) {
    for (id, zone) in (1..).zip(zones) {
        cluster.start_with(id, |command| {
            command.env("AEGIS__AUTOPILOT__ZONE", zone);
        });
    }
}

async fn a_lost_node_is_replaced(shell: &mut Shell) {
    let mut cluster = Cluster::init(3);
    start_in_zones(&mut cluster, &["z1", "z2", "z3"]);
    cluster.ready().await;
    for id in 1..=2 {
        eventually("the others know the zone of node 3", async || {
            (cluster.status(id).await?["members"][2]["zone"] == "z3").then_some(())
        })
        .await;
    }
    cluster.kill(3);
    advised(&cluster, "cluster replace").await;
    // The commands must also work for an operator who uses options instead of variables.
    let without_variables = |command: &mut Command| {
        command.env_remove("AEGIS_ENDPOINT").env_remove("AEGIS_TOKEN_FILE");
    };
    let silent = eventually("the doctor gets options", async || {
        let found = diagnosis(&cluster, |command| {
            without_variables(command);
            command.args(["--endpoint", &cluster.endpoints(), "--token-file"]).arg(cluster.token_file());
        })?;
        with_code(&found, "node_silent").cloned()
    })
    .await;
    let examined = shell.paste_with(&cluster, &silent, RemedyCommand::ExamineNode, |command| {
        command.current_dir(cluster.node_dir(3));
    });
    assert!(examined.contains("ports are in order"), "{examined}");
    let add = RemedyCommand::AddSuccessor { old: 3, id: Some(4) };
    shell.paste_with(&cluster, &silent, add, without_variables);
    let config = read(&cluster.node_dir(4).join("node.toml"));
    let address = format!("{}:8003", cluster.ip(3));
    assert!(config.contains("zone = \"z3\"") && config.contains(&address), "{config}");
    cluster.start_node(4);
    let replace = RemedyCommand::Replace { old: 3, new: Some(4) };
    let replaced = shell.paste_with(&cluster, &silent, replace, without_variables);
    assert!(replaced.contains("Node 4 has replaced node 3"), "{replaced}");
    eventually("the cluster survives a failure again", async || {
        let found = diagnosis(&cluster, |_| {})?;
        found["summary"].as_str()?.ends_with("survives the loss of one node.").then_some(())
    })
    .await;

    cluster.kill(2);
    cluster.kill(4);
    let leaderless = finding(&cluster, "no_leader").await;
    let examined = examine_node(&cluster, 1, &[]);
    assert_eq!(examined.status.code(), Some(5), "{examined:?}");
    cluster.kill(1);
    shell.paste(&cluster, &leaderless, RemedyCommand::RestoreSurvivor { id: 1 });
    for id in [1, 2] {
        cluster.start_node(id);
    }
    for id in [1, 2] {
        let folder = cluster.node_dir(id).join("store/replaced-1");
        let path = folder.to_str().unwrap();
        shell.paste(&cluster, &advised(&cluster, path).await, RemedyCommand::RemoveFolder { path });
    }
    is_gone(&cluster, "old_data").await;

    let renewed = cluster.data().join("renewed-2");
    let install = || {
        for name in ["api.pem", "api-key.pem"] {
            fs::copy(renewed.join(name), cluster.node_dir(2).join(name)).unwrap();
        }
        fs::remove_dir_all(&renewed).unwrap();
    };
    cluster.cli_ok(&["init", "--dir", cluster.data().to_str().unwrap(), "--renew", "2", "--host", "other.example"]);
    install();
    let (misnamed, host) = (finding(&cluster, "certificate_name").await, &cluster.ip(2).to_string());
    shell.paste(&cluster, &misnamed, RemedyCommand::RenewFor { id: 2, host });
    install();
    is_gone(&cluster, "certificate_name").await;
}

async fn a_standby_is_added_and_removed(shell: &mut Shell) {
    let replacing = |command: &mut Command| {
        command.env("AEGIS__AUTOPILOT__REPLACE", "true");
    };
    let mut cluster = Cluster::init(3);
    cluster.start_all_with(replacing);
    cluster.ready().await;
    let lacking = finding(&cluster, "no_standby").await;
    let data = cluster.data();
    let unedited = cluster.cli(&["init", "--dir", data.to_str().unwrap(), "--add-node", "--host", "HOST"]);
    assert_eq!(unedited.status.code(), Some(2), "{unedited:?}");
    let add = RemedyCommand::AddNode { id: Some(4), host: RemedyCommand::HOST, zone: None, standby: true };
    shell.paste(&cluster, &lacking, add);
    cluster.start_with(4, replacing);
    cluster.logged(4, "node started").await;
    add_learner(&cluster, 4);
    let found = diagnosis(&cluster, |_| {}).unwrap();
    assert_eq!(with_code(&found, "no_standby"), None);

    cluster.kill(4);
    let silent = advised(&cluster, "cluster remove").await;
    shell.paste(&cluster, &silent, RemedyCommand::RemoveNode { id: 4 });
    is_gone(&cluster, "node_silent").await;
}

async fn a_lost_witness_is_replaced(shell: &mut Shell) {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(1).await;
    cluster.kill(4);
    let silent = advised(&cluster, "--replaces 4").await;
    let add = RemedyCommand::AddSuccessor { old: 4, id: Some(5) };
    shell.paste(&cluster, &silent, add);
    cluster.start_node(5);
    let replace = RemedyCommand::Replace { old: 4, new: Some(5) };
    shell.paste(&cluster, &silent, replace);
    let vote = cluster.ballot(1, "prop_1").await.vote(1, "for");
    let (status, body) = cluster.post(1, "/votes", &vote).await;
    assert!(status.is_success(), "{body}");
    cluster.cli_ok(&["proposals", "certificate", "prop_1", "--wait"]);
    let told = shell.paste(&cluster, &silent, replace);
    assert!(told.contains("Node 5 does not vote"), "{told}");

    for code in ["seat_silent", "node_silent", "voters_even"] {
        is_gone(&cluster, code).await;
    }
}

async fn a_committee_without_a_quorum_is_replaced(shell: &mut Shell) {
    let mut cluster = Cluster::init_with_committee();
    start_in_zones(&mut cluster, &["z1", "z2", "z3", "z1"]);
    cluster.ready().await;
    cluster.attest(1).await;
    assert_eq!(
        finding(&cluster, "zone_dominates_committee").await["problem"],
        "the loss of zone z1 stops certifying: it has 2 of 4 seats"
    );
    cluster.kill(1);
    cluster.kill(4);
    let found = RemedyCommand::Found { epoch: 1 };
    let silent = advised(&cluster, &found.line()).await;
    for id in [2, 3] {
        eventually("both nodes miss two seats", async || {
            let status = cluster.status(id).await?;
            (status["committee"]["silent_seats"] == json!(["node-1", "node-4"])).then_some(())
        })
        .await;
        // The alarm `committee_replaced` depends on the last sample of the metrics.
        for seat in [0, 3] {
            let silent = format!("aegis_committee_seat_silent_seconds{{seat=\"{seat}\"}}");
            eventually("a sample misses the seat", async || (cluster.metric(id, &silent).await? > 0.0).then_some(()))
                .await;
        }
    }
    for line in ["aegis status", "aegis cluster autopilot", "aegis committee rotate-key node-1 --out new.pem"] {
        let said = run(&cluster, line, |_| {});
        assert!(said.contains(&found.to_string()), "{said}");
    }
    let ballot = cluster.propose(2, "Waits for a committee").await;
    let (status, body) = cluster.post(2, "/votes", &ballot.vote(1, "for")).await;
    assert!(status.is_success(), "{body}");

    shell.paste(&cluster, &silent, found);
    let after = diagnosis(&cluster, |_| {}).unwrap();
    assert_eq!(with_code(&after, "seat_silent"), None, "{after}");
    assert!(with_code(&after, "committee_small").is_some(), "{after}");
    let verify = format!(
        "aegis proposal certificate {} --wait --out certificate && \
         aegis verify certificate --genesis c/genesis.json --accept-founding founding.json",
        ballot.proposal
    );
    assert!(run(&cluster, &verify, |_| {}).contains("is approved"));
    let after = diagnosis(&cluster, |_| {}).unwrap();
    assert_eq!(with_code(&after, "committee_replaced"), None);
}

async fn a_founding_over_a_working_committee_raises_an_alarm(shell: &mut Shell) {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    eventually("node 1 sees all seats", async || {
        (cluster.status(1).await?["committee"]["silent_seats"] == json!([])).then_some(())
    })
    .await;
    // The metric shows that a sample has begun. It has ended once the next one has begun.
    for _ in 0..2 {
        cluster.cli_ok(&["agent", "reset-reputations"]);
        let written = cluster.status(1).await.unwrap()["applied_index"].as_f64();
        eventually("node 1 has seen the committee work", async || {
            (cluster.metric(1, "aegis_applied_index").await >= written).then_some(())
        })
        .await;
    }
    let seats = (1..=4).map(|n| format!(" --seat 'node-{n}={}'", json!(Jwk::from(secret(100 + n).public()))));
    let found = format!("aegis committee found --yes --out f.json{}", seats.collect::<String>());
    run(&cluster, &found, |_| {});
    cluster.logged(2, "COMMITTEE_FOUNDED").await;
    let alarm = "aegis_alarm{code=\"committee_replaced\"}";
    cluster.metric_is(1, alarm, 1.0).await;

    cluster.kill(1);
    cluster.start_node(1);
    let file = cluster.node_dir(1).join("store/mark-committee-replaced");
    let path = file.to_str().unwrap();
    let replaced = advised(&cluster, path).await;
    assert_eq!(replaced["code"], "committee_replaced");
    shell.paste(&cluster, &replaced, RemedyCommand::RemoveFile { path });
    assert!(!cluster.status(1).await.unwrap()["alarms"].to_string().contains("committee_replaced"));
}

async fn a_forked_history_is_restored_with_its_certificate(shell: &mut Shell) {
    let mut fork = Fork::make().await;
    for id in [2, 4] {
        fork.assert_refuses(id).await;
    }
    let Fork { mut cluster, certificate: first } = fork;
    let forked = advised(&cluster, "--from-nodes").await;
    cluster.kill_all();
    shell.paste(&cluster, &forked, RemedyCommand::RestoreFromNodes);
    cluster.start_all();
    cluster.ready().await;
    is_gone(&cluster, "history_forked").await;
    assert_eq!(certificate(&cluster, 1, "prop_1").await, first);
    let vote = cluster.ballot(1, "prop_2").await.vote(1, "for");
    let (status, body) = cluster.post(1, "/votes", &vote).await;
    assert!(status.is_success(), "{body}");
    certificate(&cluster, 3, "prop_2").await;
}

async fn the_level_is_released_and_raised(shell: &mut Shell) {
    let mut cluster = Cluster::init(5);
    cluster.start_all_with(|command| {
        command.env("AEGIS__CLUSTER__LEVEL", "9");
    });
    cluster.ready().await;
    cluster.cli_ok(&["cluster", "level", "hold"]);
    let held = advised(&cluster, "level release").await;
    shell.paste(&cluster, &held, RemedyCommand::ReleaseLevel);
    is_gone(&cluster, "level_kept_back").await;

    cluster.kill(4);
    cluster.kill(5);
    let raise = RemedyCommand::RaiseLevel { without: &[4, 5] };
    let kept_back = advised(&cluster, &raise.line()).await;
    let raised = shell.paste(&cluster, &kept_back, raise);
    assert!(raised.contains("level      10"), "{raised}");
}

async fn wrong_clocks_are_corrected(shell: &mut Shell) {
    let clocks = [1, 2, 3].map(|_| WrongClock::new());
    let mut cluster = Cluster::init(3);
    for (id, clock) in (1..).zip(&clocks) {
        clock.set("+3d");
        cluster.start_with(id, |command| {
            clock.rule()(command);
            command.env("AEGIS__RAFT__PROMOTE_LAG_MAX", "1");
        });
    }
    cluster.ready().await;
    assert_eq!(
        finding(&cluster, "clocks_differ").await["problem"],
        "the nodes' clocks are 3 days ahead of this machine's"
    );

    let leader = cluster.leader().await;
    let corrected = leader % 3 + 1;
    clocks[usize::try_from(corrected).unwrap() - 1].set("+0");
    cluster.register(leader, 1).await;
    cluster.propose(leader, "From the future").await;
    let behind = finding(&cluster, "node_behind").await;
    assert!(shell.paste(&cluster, &behind, RemedyCommand::Status).contains("LAG"));
    finding(&cluster, "clock_off").await;
    // The node dates its alarm by the clocks of the others.
    let status = cluster.status(corrected).await.unwrap();
    let since: jiff::Timestamp = status["alarms"][0]["since"].as_str().unwrap().parse().unwrap();
    assert!(since.duration_since(jiff::Timestamp::now()).as_hours() > 70, "{status}");

    for clock in &clocks {
        clock.set("+0");
    }
    let ahead = finding(&cluster, "ledger_time_ahead").await;
    shell.paste(&cluster, &ahead, RemedyCommand::CorrectTime);
    is_gone(&cluster, "ledger_time_ahead").await;
    is_gone(&cluster, "clocks_differ").await;
}

async fn ten_years_of_neglect_are_repaired(shell: &mut Shell) {
    let clock = WrongClock::new();
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all_with(clock.rule());
    cluster.ready().await;
    cluster.attest(1).await;
    let leader = cluster.leader().await;
    let backup = cluster.dir.path().join("backup");
    cluster.cli_ok(&["--endpoint", &cluster.root(leader), "snapshot", "save", backup.to_str().unwrap()]);
    let ballot = cluster.propose(leader, "Never certified").await;
    cluster.kill(4);
    for id in 1..=3 {
        eventually("the others miss the seat of node 4", async || {
            let status = cluster.status(id).await?;
            (status["committee"]["silent_seats"] == json!(["node-4"])).then_some(())
        })
        .await;
    }
    let silent = finding(&cluster, "seat_silent").await;
    let advice = shell.paste(&cluster, &silent, RemedyCommand::Autopilot);
    assert!(run(&cluster, line_with(&advice, "rotate-key"), |_| {}).contains("gives seat node-4 key"));
    cluster.kill(leader % 3 + 1);
    let (status, body) = cluster.post(leader, "/votes", &ballot.vote(1, "for")).await;
    assert!(status.is_success(), "{body}");

    clock.set("+3640d");
    let codes = ["backup_old", "certificate_ends", "peer_certificate_ends", "seat_silent", "uncertified"];
    let found = eventually("the doctor finds all problems", async || {
        let found = diagnosis(&cluster, clock.rule())?;
        let is_complete = codes.iter().all(|code| with_code(&found, code).is_some());
        (is_complete && found["summary"].as_str()?.contains("certifies no decision")).then_some(found)
    })
    .await;
    let problem = |code| &with_code(&found, code).unwrap()["problem"];
    assert_eq!(problem("backup_old"), "the newest backup is 3640 days old");
    assert_eq!(problem("peer_certificate_ends"), "its certificate for other nodes expires in 12 days");

    for code in ["certificate_ends", "peer_certificate_ends"] {
        let ends = with_code(&found, code).unwrap();
        let name = ends["node"].as_str().unwrap();
        let id = name.strip_prefix("node-").unwrap().parse().unwrap();
        shell.paste_with(&cluster, ends, RemedyCommand::Renew { id }, clock.rule());
        fs::remove_dir_all(cluster.data().join(format!("renewed-{id}"))).unwrap();
    }
    assert_eq!(with_code(&found, "uncertified").unwrap()["part_of"], "node_silent");
    // This is the remedy of that finding if no silent seat explains it.
    let waiting = serde_json::json!({"remedy": RemedyCommand::CommitteeStatus.to_string()});
    let seats = shell.paste(&cluster, &waiting, RemedyCommand::CommitteeStatus);
    assert!(seats.contains("silent"), "{seats}");
    let old = with_code(&found, "backup_old").unwrap();
    shell.paste_with(&cluster, old, RemedyCommand::SaveSnapshot, clock.rule());
    is_gone(&cluster, "backup_old").await;
}

async fn has_metric(cluster: &Cluster, series: &str, expected: f64) {
    eventually(&format!("{series} is {expected}"), async || {
        ((cluster.metric(1, series).await? - expected).abs() < 0.01).then_some(())
    })
    .await;
}

/// Opens a vote of `a1` to `a6`, and lets some of them vote. The first three give no reason, which gets them flagged.
async fn vote_with_flagged_voters(cluster: &Cluster, voters: u32) -> String {
    let words = "propose --title Benches --method confidence_weighted --rounds 1 --hide-results --open -q";
    let proposal = cluster.cli_ok(&Vec::from_iter(words.split(' ')));
    let ballot = cluster.ballot(1, proposal.trim()).await;
    for voter in 1..=voters {
        let reason = format!("Voter {voter} has looked at the old benches, and finds that they are rotten.");
        let reason = (voter > 3).then_some(reason);
        let mut claims = ballot.claims(voter, "for");
        claims.justification_sha256 = reason.as_ref().map(Digest::of);
        let mut body = BallotTerms::signed(voter, &claims);
        body["justification"] = json!(reason);
        let (status, answer) = cluster.post(1, "/votes", &body).await;
        assert_eq!(status, 201, "{answer}");
    }
    ballot.proposal
}

async fn a_halted_vote_is_counted_and_repeated(shell: &mut Shell) {
    let cluster = Cluster::start(1).await;
    cluster.register(1, 6).await;
    // The alert needs the series before their first value.
    has_metric(&cluster, "aegis_flagged_ratio_count", 0.0).await;
    // The answers of a cancelled hidden vote stay hidden, and so does the evidence about them.
    let cancelled = vote_with_flagged_voters(&cluster, 5).await;
    cluster.cli_ok(&["proposals", "cancel", &cancelled]);
    assert_eq!(vote_with_flagged_voters(&cluster, 6).await, HALTED);
    for (series, expected) in [
        (r#"aegis_proposals{status="halted"}"#, 1.0),
        ("aegis_flagged_ratio_sum", 0.5),
        ("aegis_flagged_ratio_count", 1.0),
        (r#"aegis_flagged_ratio_bucket{le="0.3"}"#, 0.0),
        ("aegis_flagged_voters_total", 3.0),
        (r#"aegis_reputation_agents{range="0.8-1"}"#, 6.0),
    ] {
        has_metric(&cluster, series, expected).await;
    }
    let halted = finding(&cluster, "votes_halted").await;
    let listed = shell.paste(&cluster, &halted, RemedyCommand::ListHalted);
    assert!(listed.contains(HALTED), "{listed}");
    shell.paste(&cluster, &halted, RemedyCommand::Resume);
    is_gone(&cluster, "votes_halted").await;

    cluster.cli_ok(&["agent", "reset-reputations"]);
    for (series, expected) in
        [("consensus_network_avg_reputation", 0.7), (r#"aegis_reputation_agents{range="0.6-0.8"}"#, 6.0)]
    {
        has_metric(&cluster, series, expected).await;
    }
}

async fn a_club_without_deciders_names_them(shell: &mut Shell) {
    let cluster = Cluster::start(1).await;
    cluster.settled().await;
    for line in ["aegis space create garden", "aegis status"] {
        assert!(run(&cluster, line, |_| {}).contains("nobody can decide on changes"), "{line}");
    }
    let missing = finding(&cluster, "no_deciders").await;
    cluster.attest(3).await;
    shell.paste(&cluster, &missing, RemedyCommand::NameDeciders);
    is_gone(&cluster, "no_deciders").await;
}
