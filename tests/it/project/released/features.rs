//! Uses what is new in the data of the fourth release: elections, a draft, shared state, a signer, quantum-safe keys,
//! and the folders of a mirror and a registrar.

use std::net::TcpStream;

use aegis_crypto::{Jwk, PublicKey};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};

use super::answers;
use crate::support::cluster::{aegis_ok, eventually};
use crate::support::files::files;
use crate::support::released::{FOURTH, Release, ReleasedCluster};
use crate::support::running::Running;

/// The approved request for which the signer has made `signer.jwt`.
const SIGNED_REQUEST: &str = "prop_34";

fn parse(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

/// Verifies a token with the key that the signer had in the release, and returns its claims.
fn verified_claims(release: Release, token: &str) -> Value {
    let key = &parse(&release.read("signer.jwk"))["keys"][0];
    let key = json!({"kty": key["kty"], "crv": key["crv"], "x": key["x"]});
    let key = PublicKey::from(serde_json::from_value::<Jwk>(key).unwrap());
    let decode = |part: &str| URL_SAFE_NO_PAD.decode(part).unwrap();
    let (signed, signature) = token.trim().rsplit_once('.').unwrap();
    key.verify(signed.as_bytes(), &decode(signature).try_into().unwrap()).unwrap();
    serde_json::from_slice(&decode(signed.split_once('.').unwrap().1)).unwrap()
}

impl ReleasedCluster {
    fn json(&self, words: &[&str]) -> Value {
        parse(&self.run(&[words, &["-o", "json"]].concat()))
    }

    fn json_as(&self, agent: &str, words: &[&str]) -> Value {
        parse(&self.run_as(agent, &[words, &["-o", "json"]].concat()))
    }

    fn assert_same_output(&self, file: &str, words: &[&str]) {
        let (mut then, now) = (parse(&self.release.read(file)), self.json_as("ada", words));
        // An idle draft no longer expires.
        then.as_object_mut().and_then(|it| it.remove("expires_at"));
        let lost = answers::lost(file, &then, &now, &[]);
        assert!(lost.is_empty(), "{lost:#?}");
    }

    /// Checks that the draft and the shared state are as they were, and can be changed.
    pub(super) fn continue_draft_and_shared_state(&self) {
        let draft = parse(&self.release.read("draft.json"));
        let draft = draft["id"].as_str().unwrap();
        let show = ["draft", "show", draft];
        self.assert_same_output("draft.json", &show);
        let edit = ["draft", "edit", draft, "--old", "three", "--new", "four"];
        self.run_as("ben", &edit);
        assert_eq!(self.json_as("ben", &show)["text"], "Buy four benches.");

        self.assert_same_output("shared.json", &["shared", "list"]);
        let value = |name| self.json_as("ada", &["shared", "show", name])["value"].take();
        assert_eq!(value("limits"), json!({"batch": 20}));
        assert_eq!(value("online"), json!(["ada"]));
        assert_eq!(value("requests"), 3);
        self.run_as("ada", &["shared", "add", "requests", "1"]);
        assert_eq!(value("requests"), 4);
    }

    pub(super) async fn use_features_of_the_fourth_release(&self) {
        self.continue_draft_and_shared_state();
        let request = self.sign_with_the_old_key();
        self.prove_with_the_old_anchor(&request).await;
        self.continue_the_mirror().await;
        self.join_with_the_old_invitation().await;
    }

    /// Returns the id of the new request.
    fn sign_with_the_old_key(&self) -> String {
        self.assert_same_output("signer.jwk", &["signer", "key", "deploy"]);
        let token = |request| self.run_as("ada", &["signer", "request", "--resume", request]);
        assert_eq!(token(SIGNED_REQUEST), self.release.read("signer.jwt"));

        let action = json!({"release": "1.5"});
        let seal = ["signer", "request", "deploy", "--detach", "--action", &action.to_string()];
        let request = self.run_as("ada", &seal).trim().to_owned();
        for approver in ["ben", "cyd"] {
            self.run_as(approver, &["approvals", "approve", &request, "--yes"]);
        }
        assert_eq!(verified_claims(self.release, &token(&request))["action"], action);
        request
    }

    async fn prove_with_the_old_anchor(&self, proposal: &str) {
        let save = ["proposals", "bundle", proposal, "--post-quantum"];
        eventually("a quantum-safe checkpoint covers the decision", async || {
            let mut save = self.command(&save);
            let saved = save.args(["--out", "quantum.bundle"]).output().unwrap();
            saved.status.success().then_some(())
        })
        .await;
        let anchor = self.release.path("anchor.txt");
        self.run(&["verify", "--bundle", "quantum.bundle", "--anchor", &anchor]);
    }

    async fn continue_the_mirror(&self) {
        self.caught_up().await;
        let node = self.cluster.root(1);
        let mirror = ["mirror", "--once", "--dir", "mirror", "--from", &node];
        let bundles = || files(&self.cluster.data().join("mirror"), "*.bundle.json").len();
        let before = bundles();
        let status = self.json(&[&mirror[..], &["--genesis", "genesis.json"]].concat());
        assert!(bundles() > before, "{status}");
        assert_eq!(status["closings"]["recounted"], bundles(), "{status}");
        assert_eq!(status["downloads"]["from_source"], bundles() - before, "{status}");
        assert_eq!(status["alarms"], json!([]));
    }

    async fn join_with_the_old_invitation(&self) {
        let invitee = || self.json(&["registrar", "invited", "--space", "board"])[0].take();
        assert_eq!(invitee()["has_joined"], false);

        let address = format!("{}:8010", self.cluster.ip(254));
        let mut serve = self.command(&["registrar", "serve", "--listen", &address]);
        serve.args(["--registrar-key", "operator/registrar.pem"]);
        let _registrar = Running::start(&mut serve);
        eventually("the registrar listens", async || TcpStream::connect(&address).ok()).await;
        let link = self.release.read("invitation.txt");
        let link = link.trim().replace("127.0.0.1:8010", &address);
        let joined = self.json(&["join", &link, "--key", "hal.pem"]);
        let expected = json!({"agent_id": joined["agent_id"], "name": "Hal Ünver", "has_joined": true});
        let lost = answers::lost("invitee", &expected, &invitee(), &[]);
        assert!(lost.is_empty(), "{lost:#?}");
    }
}

#[test]
fn released_elections_and_larger_majorities_keep_their_results() {
    for release in Release::since(FOURTH) {
        let genesis = release.path("genesis.json");
        for (bundle, result) in [
            ("seats.bundle", "5 ballots make it approved, tea, coffee"),
            ("secret-seats.bundle", "5 ballots make it approved, tea, milk"),
            ("threshold.bundle", "3 for, 2 against, 0 abstain make it rejected"),
        ] {
            let bundle = release.path(bundle);
            let verified = aegis_ok(&["verify", "--bundle", &bundle, "--genesis", &genesis]);
            assert!(verified.contains(result), "{verified}");
        }
    }
}

#[test]
fn a_released_token_is_valid_with_the_key_of_its_signer() {
    for release in Release::since(FOURTH) {
        let claims = verified_claims(release, &release.read("signer.jwt"));
        assert_eq!(claims["sub"], SIGNED_REQUEST);
    }
}

#[test]
fn a_released_quantum_safe_proof_is_valid_with_its_anchor() {
    for release in Release::since(FOURTH) {
        let (bundle, anchor) = (release.path("quantum.bundle"), release.path("anchor.txt"));
        aegis_ok(&["verify", "--bundle", &bundle, "--anchor", &anchor]);
    }
}
