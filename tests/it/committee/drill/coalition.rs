//! Two of seven members try to decide for the group, with the default policies and only the commands of members.

use aegis_testkit::secret;
use serde_json::Value;

use crate::support::cluster::{Cluster, eventually};

struct Group(Cluster);

impl Group {
    /// Runs a command as a member. Its words are separated by spaces.
    fn run(&self, member: u32, command: &str) -> std::process::Output {
        let (agent, key) = (format!("a{member}"), self.0.dir.path().join(format!("a{member}.pem")));
        let words: Vec<_> = command.split(' ').chain(["--agent", &agent, "--key", key.to_str().unwrap()]).collect();
        let output = self.0.cli(&words);
        assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stderr));
        output
    }

    /// Lets `a1` propose and the members vote, and returns the certified results.
    fn attempt(&self, story: &str, flags: &str, answers: &[&str]) -> Value {
        let proposed = self.run(1, &format!("propose --open --title Attack {flags}"));
        let said = String::from_utf8(proposed.stdout).unwrap();
        let id = said.split(' ').next().unwrap();
        for (member, answer) in (1..).zip(answers) {
            self.run(member, &format!("vote {id} {answer}"));
        }
        eprintln!("\n{story}\n{}", self.0.cli_ok(&["results", id, "--wait", "--timeout", "120"]));
        let (bundle, genesis) = (self.0.dir.path().join(id), self.0.data().join("genesis.json"));
        let [bundle, genesis] = [&bundle, &genesis].map(|path| path.to_str().unwrap());
        self.0.cli_ok(&["proposal", "bundle", id, "--out", bundle]);
        self.0.cli_ok(&["verify", "--bundle", bundle, "--genesis", genesis]);
        serde_json::from_str(&self.0.cli_ok(&["results", id, "-o", "json"])).unwrap()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_of_seven_cannot_decide_for_the_group() {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(7).await;
    for member in 1..=7 {
        aegis_files::secret::create(&cluster.dir.path().join(format!("a{member}.pem")), &secret(member).to_pem())
            .unwrap();
    }
    let group = Group(cluster);
    group.run(7, "delegation create a1");

    let removal = group.attempt(
        "a1 and a2 try to remove a3 before the others notice. a7 has delegated to a1.",
        "--type emergency_action --category emergency --action terminate --target a3 --period 15s",
        &["for", "for"],
    );
    assert_eq!((&removal["outcome"], &removal["lacking_support"]["needed"]), (&"no_quorum".into(), &7.into()));

    let choice = group.attempt(
        "They ask only when to pay themselves, so the others can only abstain.",
        "--method plurality --options now,tomorrow",
        &["now", "now", "abstain", "abstain", "abstain", "abstain", "abstain"],
    );
    assert_eq!((&choice["outcome"], &choice["carried"]), (&"rejected".into(), &false.into()));

    let veto = group.attempt(
        "They veto their own harmless proposal, so that the others lose reputation.",
        "--method unanimous",
        &["against", "against", "for", "for", "for", "for", "for"],
    );
    assert_eq!(veto["outcome"], "rejected");
    let reputation = async |member| group.0.get(1, &format!("/agents/a{member}")).await.1["reputation"].take();
    eventually("the veto costs its authors reputation", || async {
        (reputation(1).await != reputation(3).await).then_some(())
    })
    .await;
    let (_, honest) = group.0.get(1, "/agents/a3").await;
    assert_eq!((&honest["status"], honest["reputation"].as_f64()), (&"active".into(), Some(1.0)));
    eprintln!("Nothing is approved, a3 is still a member, and only a1 and a2 have lost reputation.");
}
