//! An auditor, who downloads every proof and verifies it offline with the genesis document.

use std::collections::BTreeSet;
use std::fs;

use super::shell::{Shell, text};
use super::site::Site;
use super::step;
use crate::support::files::files;

#[derive(Default)]
pub struct Auditor {
    /// The ids of the proposals and the paths of the mirrors' bundles that are verified.
    verified: BTreeSet<String>,
}

impl Auditor {
    pub async fn verify_new_proofs(&mut self, site: &Site) {
        let (operator, before) = (&site.operator, self.verified.len());
        let committees = committees(operator).await;
        for proposal in operator.proposals("limit=1000").await {
            let id = text(&proposal["proposal_id"]);
            // A restore cancels the open vote of a meeting, and its certificate then stays hidden with its answers.
            let is_hidden = proposal["status"] == "cancelled" && proposal["in_meeting"].is_object();
            if proposal["certified"] == true && !is_hidden && self.verified.insert(id.clone()) {
                let has_bundle = proposal["title"] != "(erased)" && proposal["ballots_deleted"].is_null();
                verify_decision(operator, &id, has_bundle, &committees).await;
            }
        }
        for bundle in site.mirrors.iter().flat_map(|mirror| files(&mirror.dir, "*.bundle.json")) {
            if self.verified.insert(bundle.clone()) {
                let verified = operator.run(&format!("verify --bundle {bundle} --genesis genesis.json")).await;
                // The mirror may have erased it meanwhile.
                assert!(verified.is_ok() || !fs::exists(&bundle).unwrap(), "{verified:?}");
            }
        }
        assert_a_forged_bundle_fails(operator).await;
        operator.ok("audit export --out audit.ndjson").await;
        operator.run("audit verify --file audit.ndjson").await.unwrap();
        fs::remove_file(operator.path("audit.ndjson")).unwrap();
        let mirrors = site.mirrors.iter().map(|mirror| mirror.url.clone());
        let servers = [operator.endpoints(), mirrors.collect()].concat().join(" ");
        operator.ok(&format!("audit checkpoint {committees} --compare {servers}")).await;
        step(format_args!("verified {} decisions and copies", self.verified.len() - before));
    }
}

/// Saves the certificates that have changed the committee. Returns the options that lead to the present committee.
async fn committees(auditor: &Shell) -> String {
    let mut options = "--genesis genesis.json".to_owned();
    for change in auditor.proposals("type=configuration_change").await.iter().rev() {
        if text(&change["title"]).starts_with("Another key for seat") {
            let id = text(&change["proposal_id"]);
            auditor.save(&format!("proposals certificate {id}"), &id).await;
            options += &format!(" --committee-certificates {id}");
        }
    }
    options
}

async fn verify_decision(auditor: &Shell, id: &str, has_bundle: bool, committees: &str) {
    auditor.save(&format!("proposals certificate {id}"), "certificate").await;
    auditor.run(&format!("verify certificate {committees}")).await.expect(id);
    if has_bundle {
        auditor.save(&format!("proposals bundle {id} --justifications"), "bundle").await;
        auditor.run("verify --bundle bundle --genesis genesis.json").await.expect(id);
    }
}

async fn assert_a_forged_bundle_fails(auditor: &Shell) {
    let bundle = auditor.ok("proposals bundle prop_2").await;
    fs::write(auditor.path("bundle"), bundle.replace("Rejected", "Accepted")).unwrap();
    let refusal = auditor.run("verify --bundle bundle --genesis genesis.json").await.unwrap_err();
    assert!(refusal.contains("exit status: 5"), "{refusal}");
}
