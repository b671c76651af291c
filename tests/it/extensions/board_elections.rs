//! A club elects its board on the command line: seats, limits, ties, labels and a raised threshold.

use std::fs;
use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::committee::auditors::other_verifier;
use crate::extensions::approvals::has_line;
use crate::support::clock::WrongClock;
use crate::support::cluster::eventually;
use crate::support::four::Four;

const ADA: &str = "Arm, Ada";
const BO: &str = "Bell, Bo";
const MIA: &str = "Mia Müller";
const CANDIDATES: [&str; 6] = ["--option", ADA, "--option", BO, "--option", MIA];
const TIE: &str = "“Bell, Bo” and “Mia Müller” are tied for the last seat. In this vote, a tie decides nothing.";

/// A private space with four members.
struct Club {
    four: Four,
    /// The id and the key file of each member.
    members: Vec<(String, String)>,
}

impl Club {
    async fn start(clock: &WrongClock) -> Self {
        let four = Four::start_with(clock.rule()).await;
        four.ok(&["space", "create", "club"]);
        let members = ["ann", "ben", "cem", "dara"].map(|name| {
            let key = four.path(&format!("{name}.pem"));
            four.ok(&["keygen", &key]);
            let registrar = four.path("c/operator/registrar.pem");
            let keys = ["--key", &key, "--registrar-key", &registrar];
            let register = ["-o", "json", "--space", "club", "agent", "register", name];
            let registered: Value = serde_json::from_str(&four.ok(&[&register[..], &keys].concat())).unwrap();
            (registered["agent_id"].as_str().unwrap().to_owned(), key)
        });
        let members = members.into();
        Self { four, members }
    }

    fn run_as(&self, member: usize, words: &[&str]) -> Output {
        let (id, key) = &self.members[member];
        self.four.run(&[words, &["--agent", id, "--key", key]].concat())
    }

    fn ok_as(&self, member: usize, words: &[&str]) -> String {
        let output = self.run_as(member, words);
        assert!(output.status.success(), "{words:?}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    }

    fn refusal(&self, words: &[&str]) -> String {
        let output = self.run_as(0, words);
        assert!(!output.status.success(), "{words:?}: {output:?}");
        String::from_utf8(output.stderr).unwrap()
    }

    fn propose(&self, flags: &str, options: &[&str]) -> String {
        self.ok_as(0, &proposal(flags, options)).trim().to_owned()
    }

    /// Lets everybody vote, and returns the results once they are certified.
    fn decide(&self, id: &str, answers: [&[&str]; 4]) -> String {
        for (member, answer) in answers.iter().enumerate() {
            self.ok_as(member, &[&["vote", id], *answer].concat());
        }
        self.results(id)
    }

    fn results(&self, id: &str) -> String {
        self.four.ok(&["proposals", "certificate", id, "--wait"]);
        self.four.ok(&["results", id])
    }

    /// Verifies the decision file and the bundle, and checks that both have these rows.
    fn verify(&self, id: &str, rows: &[&str]) {
        let four = &self.four;
        let [file, bundle, genesis] = ["decision", "bundle", "c/genesis.json"].map(|name| four.path(name));
        fs::write(&file, four.ok(&["proposals", "certificate", id, "--with-result"])).unwrap();
        fs::write(&bundle, four.ok(&["proposals", "bundle", id])).unwrap();
        for proof in [&[file.as_str()][..], &["--bundle", &bundle]] {
            let text = four.ok(&[&["verify", "--genesis", &genesis], proof].concat());
            for row in rows {
                assert!(has_line(&text, row), "{row}: {text}");
            }
        }
        other_verifier(&genesis, std::slice::from_ref(&bundle));
        // `make upgrade-test` builds an older version.
        let Some(older) = std::env::var_os("AEGIS_OLDER_BINARY") else {
            return;
        };
        let verify = |proof: &[&str]| {
            let mut command = Command::new(&older);
            command.args(["verify", "--genesis", &genesis]).args(proof).output().unwrap()
        };
        let accepted = verify(&[&file]);
        assert!(accepted.status.success(), "{accepted:?}");
        let recounted = verify(&["--bundle", &bundle]);
        assert!(recounted.status.success(), "{recounted:?}");
    }
}

fn proposal<'w>(flags: &'w str, options: &[&'w str]) -> Vec<&'w str> {
    let words = "propose --quiet --open --title Board".split(' ').chain(flags.split(' '));
    words.chain(options.iter().copied()).collect()
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part}: {text}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_club_elects_its_board() {
    aegis_testkit::needs!("faketime", "python3-cryptography");
    let clock = WrongClock::new();
    let mut club = Club::start(&clock).await;
    let refused = club.refusal(&proposal("--method approval --seats 4", &CANDIDATES));
    assert_has(&refused, &["1 to 3 seats, not 4"]);
    assert_has(&club.refusal(&proposal("--threshold 40%", &[])), &["can only raise"]);
    let split = club.run_as(0, &proposal("--print --method approval --options", &["Arm, Ada,Bell, Bo"]));
    assert_has(&String::from_utf8_lossy(&split.stderr), &["has 4 options", "use --option"]);

    // Two of three are chosen. The answers are hidden, and all nodes restart during the vote.
    let flags = "--method approval --seats 2 --choose 2 --tie undecided --hide-results";
    let board = club.propose(flags, &CANDIDATES);
    let shown = club.four.ok(&["proposals", "show", &board]);
    for row in ["option option-01 Arm, Ada", "seats 2", "choose at most 2", "ties A tie decides nothing."] {
        assert!(has_line(&shown, row), "{shown}");
    }
    assert_has(&club.refusal(&["vote", &board, ADA, BO, MIA]), &["at most 2"]);
    assert_has(&club.ok_as(0, &["vote", &board, ADA, BO]), &["votes Arm, Ada; Bell, Bo on"]);
    club.ok_as(1, &["vote", &board, ADA, "mia müller"]);
    club.ok_as(2, &["vote", &board, "option-02,option-03"]);
    let hidden = club.four.ok(&["results", &board]) + &club.four.ok(&["-o", "json", "results", &board]);
    assert!(!hidden.contains("option-0") && !hidden.contains(ADA), "{hidden}");
    club.four.kill_all();
    club.four.start_all().await;
    club.ok_as(3, &["vote", &board, ADA]);
    assert_has(&club.results(&board), &["no_consensus", "Elected: Arm, Ada.\n", TIE]);
    assert_has(&club.four.ok(&["--space", "club", "proposals"]), &[TIE]);
    assert_has(&club.four.ok(&["proposals", "show", &board]), &[TIE]);
    let rows = ["decision no consensus: options are tied", "elected Arm, Ada", &format!("tie {TIE}")];
    club.verify(&board, &rows);

    let stv = club.propose("--method ranked-choice --seats 2", &CANDIDATES);
    let results = club.decide(&stv, [&[ADA, MIA], &[ADA, MIA], &[ADA, MIA], &["abstain"]]);
    assert_has(&results, &["Stage 1: The first choices are counted.", "Elected: “Arm, Ada” and “Mia Müller”."]);
    club.verify(&stv, &["elected “Arm, Ada” and “Mia Müller”", "method ranked choice, 2 seats"]);

    let pairs = club.propose("--method condorcet --seats 2", &CANDIDATES);
    let results = club.decide(&pairs, [&[MIA, BO], &[MIA, ADA], &[BO, MIA], &[MIA]]);
    assert_has(&results, &["The full order is Mia Müller > Bell, Bo > Arm, Ada."]);
    club.verify(&pairs, &["elected “Mia Müller” and “Bell, Bo”"]);

    // Nobody's own share of 25 pays for an option.
    let flags = "--method budget --budget 100 --complete --options Bänke=30,Bäume=40,Teich=90";
    let budget = club.propose(flags, &[]);
    let results = club.decide(&budget, [&["Bänke"], &["Bäume"], &["Teich"], &["Teich"]]);
    assert_has(&results, &["Not funded: Teich.", "30 of the budget is left. To spend more"]);
    club.verify(&budget, &["funded Bänke, Bäume"]);

    let motion = club.propose("--threshold 4/5 --quorum >1/2", &[]);
    let results = club.decide(&motion, [&["for"], &["for"], &["for"], &["against"]]);
    assert_has(&results, &["rejected", "The quorum of 3 is reached", "four fifths are needed"]);
    club.verify(&motion, &["threshold at least four fifths"]);

    let chair = club.propose("--method plurality --options zoe,adam --tie by-id", &[]);
    club.decide(&chair, [&["zoe"], &["adam"], &["zoe"], &["adam"]]);
    let tie = "tie adam and zoe are tied. By the rule for ties, adam wins.";
    club.verify(&chair, &["winner adam", tie]);

    // An erasure removes the labels, and leaves the result.
    club.four.ok(&["erasure", "erase-proposal", &board]);
    clock.set("+8d");
    let erased = eventually("the labels are erased", async || {
        let results = String::from_utf8(club.four.run(&["results", &board]).stdout).unwrap();
        results.contains("Elected: option-01.").then_some(results)
    })
    .await;
    assert!(!erased.contains("Müller"), "{erased}");
    let found = club.four.ask(&["-o", "json", "proposals", "show", &board]).unwrap();
    let found = json!([found["winner"], found["elected"], found["tied"], found["counting"]["seats"]]);
    assert_eq!(found, json!([null, ["option-01"], ["option-02", "option-03"], 2]));
}
