//! A call of every operation in a [`Scene`].

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_ledger::*;
use serde_json::json;

use crate::keys::secret;
use crate::orders::{inviting, spending, using};
use crate::rules::standard;
use crate::scene::*;

/// An operation that was carried out.
pub struct Played {
    pub operation: &'static OperationSpec,
    pub before: Scene,
    pub after: Scene,
}

/// Carries out the sample of every operation in a private space, each on its own copy of a scene.
pub fn played() -> Vec<Played> {
    played_beside(0)
}

/// Like [`played`], in a cluster with this many other spaces.
pub fn played_beside(other_spaces: u32) -> Vec<Played> {
    let with_others =
        |statuses| (0..other_spaces).fold(Scene::new(SpaceNo::Board), |it, n| it.add_other_space(n, statuses));
    let (new, used) = (with_others(&[]), with_others(&[Status::Draft, Status::Voting, Status::Approved]));
    let mut scenes = BTreeMap::new();
    let play = |operation: &'static OperationSpec| {
        let status = status_for(operation.kind);
        let scene = scenes
            .entry(status.map(Status::as_str))
            .or_insert_with(|| status.map_or_else(|| new.again(), |status| used.again().at(status)));
        let mut before = scene.again();
        prepare(&mut before, operation.kind);
        let homes = [SpaceNo::Board, SpaceNo::Default].into_iter();
        let mut callers = homes.flat_map(|home| CALLERS.map(|(who, _)| (home, who)));
        let after = callers.find_map(|(home, who)| {
            let mut after = before.again();
            let call = sample(&after, operation.kind);
            (after.ask(home, who, call) == DONE).then_some(after)
        });
        let after = after.unwrap_or_else(|| panic!("nobody may call {}", operation.kind));
        Played { operation, before, after }
    };
    // Signers need a committee, which the scene lacks.
    let operations = OperationSpec::all().filter(|it| !["request_signature", "revoke_request"].contains(&it.kind));
    operations.map(play).collect()
}

/// Carries out an operation that the sample of this kind takes back or makes stricter.
fn prepare(scene: &mut Scene, kind: &str) {
    let (administrator, owner) = (TestCaller::Administrator, TestCaller::Agent(OWNER));
    let agent = scene.id(scene.place, ITSELF);
    let (by, earlier) = match kind {
        "revoke_delegation" | "revoke_all" | "delegate_until" => (TestCaller::Agent(MEMBER), sample(scene, "delegate")),
        "delegate" => {
            let (scope, to) = (DelegationScope::All, agent);
            (TestCaller::Agent(MEMBER), act(acts::Delegate { scope, to }))
        }
        "grant_role" => {
            let role = Role::Owner;
            (administrator, act(acts::GrantRole { agent, role }))
        }
        "install_policy" => {
            let policy = standard(|policy| policy.threshold = "0.5".parse().unwrap());
            let (policy, category) = (Box::new(policy), None);
            (administrator, act(acts::InstallPolicy { policy, category }))
        }
        "delete_space" => {
            let agent = scene.id(scene.place, OPERATOR);
            (administrator, act(acts::DismissOperator { agent }))
        }
        "leave_group" => (administrator, sample(scene, "join_group")),
        "dismiss_operator" => (administrator, sample(scene, "appoint_operator")),
        "resume_erasure" => (administrator, sample(scene, "suspend_erasure")),
        "allow_any_approvers" => (owner, sample(scene, "require_approval_rules")),
        "set_tiers" => (owner, sample(scene, "end_tiers")),
        _ => return scene.hold_meeting_until(kind),
    };
    assert_eq!(scene.ask(scene.place, by, earlier), DONE, "{kind}");
}

/// Returns the status that a proposal must have for an operation. Returns `None` if there must be no proposal yet.
pub fn status_for(kind: &str) -> Option<Status> {
    Some(match kind {
        "install_policy" | "allow_secret_votes" | "allow_signers" => return None,
        "open" | "review" => Status::Draft,
        "execute" => Status::Implementation,
        "appeal" | "verify_outcome" | "give_truth" | "judge" | "record_export" => Status::Approved,
        "review_appeal" | "hear_appeal" | "decide_appeal" => Status::Appealed,
        "rule" => Status::Escalated,
        "resume" => Status::Halted,
        "report_effect" => Status::Monitoring,
        _ => Status::Voting,
    })
}

/// Returns a call of each operation, for the agent and the proposal in the scene's space.
pub fn sample(scene: &Scene, kind: &str) -> CalledOperation {
    let (place, proposal) = (scene.place, scene.proposal);
    let agent = scene.id(place, ITSELF);
    let space = place.name();
    // Each space has one order, in the order of the spaces.
    let erasure = ErasureNo(1 + u64::from(place.number()));
    let text = || MARK.to_owned();
    let key = secret(place.key(99)).public().into();
    let (attestation, proof) = (None, None);
    let step = |step| CalledOperation::Ordered(Ordered::Step { proposal, step });
    match kind {
        "propose" => CalledOperation::Propose,
        "cast" => CalledOperation::Cast,
        "register_agents" => {
            let new = scene.registration(place, STRANGER + 1);
            CalledOperation::Command(Command::RegisterAgents(vec![new]))
        }
        "remove_agent" => CalledOperation::Ordered(Ordered::RemoveAgent { agent }),
        "remove_agents" => act(acts::RemoveAgents { agents: vec![agent] }),
        "replace_key" => CalledOperation::Ordered(Ordered::ReplaceKey { agent, key }),
        "report" => {
            let report = Report {
                measured_at: scene.world.now,
                phi_ppb: 0,
                coherence_ppb: 0,
                stability_ppb: 0,
                divergence_ppb: 0,
                consciousness_level_ppb: 0,
            };
            CalledOperation::Ordered(Ordered::Report { agent, report })
        }
        "issue_token" => {
            let secret = Digest::ZERO;
            CalledOperation::Command(Command::IssueToken { agent, secret })
        }
        "revoke_token" => {
            let token = TokenNo(1 + u64::from(place.number()));
            CalledOperation::Command(Command::RevokeToken { token })
        }
        "found_committee" => CalledOperation::Found,
        "open" => step(Step::Open),
        "review" => step(Step::Review),
        "cancel" => step(Step::Cancel),
        "tally" => step(Step::Tally),
        "execute" => step(Step::Execute),
        "delegate" => {
            let to = scene.id(place, *OTHER_ELECTORS.start());
            let scope = DelegationScope::All;
            act(acts::Delegate { scope, to })
        }
        "delegate_until" => {
            let to = scene.id(place, *OTHER_ELECTORS.start());
            let until = LedgerTime(scene.world.now * 2);
            let scope = DelegationScope::All;
            act(acts::DelegateUntil { scope, to, until })
        }
        "revoke_delegation" => act(acts::Revoke { scope: DelegationScope::All }),
        "revoke_all" => act(acts::RevokeAll {}),
        "appeal" => {
            let grounds = text();
            act(acts::Appeal { proposal, grounds })
        }
        "review_appeal" => {
            let findings = text();
            act(acts::ReviewAppeal { proposal, findings })
        }
        "hear_appeal" => {
            let minutes = text();
            act(acts::HearAppeal { proposal, minutes })
        }
        "decide_appeal" => act(acts::DecideAppeal { proposal, revote: false, reason: text() }),
        "rule" => act(acts::Rule { proposal, approve: true, reason: text() }),
        "resume" => act(acts::Resume { proposal }),
        "report_effect" => act(acts::ReportEffect { proposal, effective: true, report: text() }),
        "verify_outcome" => {
            let right = true;
            act(acts::VerifyOutcome { proposal, right })
        }
        "give_truth" => act(acts::GiveTruth { proposal, answer: "for".to_owned() }),
        "install_panel" => act(acts::InstallPanel { space }),
        "judge" => act(acts::Judge { proposal, agent, misbehaved: false, severe: false }),
        "allow_secret_votes" => act(acts::AllowSecretVotes {}),
        "allow_signers" => act(acts::AllowSigners {}),
        "request_signature" => {
            let signer = DECISIONS_SIGNER.parse().unwrap();
            act(acts::RequestSignature { proposal, signer })
        }
        "revoke_request" => act(acts::RevokeRequest { proposal }),
        "require_signed_requests" => {
            let (rule, lift) = ("operate".parse().unwrap(), false);
            act(acts::RequireSignedRequests { rule, lift })
        }
        "require_open_votes" => {
            let (name, lift) = ("spending".parse().unwrap(), false);
            act(acts::RequireOpenVotes { name, lift })
        }
        "reset_reputations" => act(acts::ResetReputations {}),
        "install_policy" => {
            act(acts::InstallPolicy { policy: Box::new(Policy::initial(Category::Standard)), category: None })
        }
        "analyse" => {
            act(acts::Analyse { proposal, round: 1, agent: scene.id(place, *OTHER_ELECTORS.start()), score: Ppb::ONE })
        }
        "report_stake" => act(acts::ReportStake { agent, measured_at: LedgerTime(1), units: 7 }),
        "correct_time" => {
            let ledger_time = LedgerTime(scene.world.now);
            act(acts::CorrectTime { ledger_time })
        }
        "add_key" => act(acts::AddKey { agent, key, attestation, proof }),
        "end_key" => {
            let kid = secret(place.key(98)).public().kid();
            act(acts::EndKey { agent, kid })
        }
        "record_invitations" => act(inviting(&scene.world, scene.id(place, STRANGER + 1), "link")),
        "revoke_invitation" => act(acts::RevokeInvitation { agent }),
        "use_invitation" => act(using(&scene.world, agent, "link", place.key(99))),
        "create_space" => {
            let (space, public) = ("hall".parse().unwrap(), false);
            act(acts::CreateSpace { space, public })
        }
        "remove_space" => act(acts::RemoveSpace { space: "empty".parse().unwrap() }),
        "limit_space" => act(acts::LimitSpace {
            space: "club".parse().unwrap(),
            members: Some(1_000),
            open_proposals: None,
            ballots_a_day: None,
            megabytes: None,
        }),
        "choose_policy" => act(acts::ChoosePolicy {
            space,
            category: Category::Significant,
            policy: Some("critical".parse().unwrap()),
        }),
        "rename_agent" => {
            let name = format!("New {MARK}");
            act(acts::RenameAgent { agent, name })
        }
        "rename_space" => {
            let name = "hall".parse().unwrap();
            act(acts::RenameSpace { space, name })
        }
        "set_look" => act(acts::SetLook { space, title: None, colour: None, footer: Some(text()) }),
        "set_logo" => act(acts::SetLogo { space, logo: None }),
        "set_host_name" => {
            act(acts::SetHostName { space: "club".parse().unwrap(), host: Some("vote.example.org".to_owned()) })
        }
        "erase_texts" => act(acts::EraseTexts { agent, proposal: Some(proposal), ground: None }),
        "erase_proposal" => {
            let ground = None;
            act(acts::EraseProposal { proposal, ground })
        }
        "suspend_erasure" => {
            let until = LedgerTime(scene.world.now + 60_000);
            act(acts::SuspendErasure { erasure, until })
        }
        "resume_erasure" => act(acts::ResumeErasure { erasure }),
        "withdraw_erasure" => act(acts::WithdrawErasure { erasure }),
        "set_retention" => act(acts::SetRetention { space, category: Category::Standard, days: Some(90) }),
        "set_ballot_retention" => act(acts::SetBallotRetention { space, days: Some(90) }),
        "record_export" => {
            let closed = scene.world.view(proposal).record.closed;
            let last_closing = closed.as_ref().map_or(0, |it| u32::try_from(it.ordinal.0).unwrap());
            let root = |ordinal| query::closing(&scene.world.tables, ordinal).unwrap().map(|it| it.ballots_root);
            let closing = closed.map(|it| (it.ordinal, root(it.ordinal)));
            act(acts::RecordExport {
                space,
                digest: Digest::ZERO,
                last_closing,
                ballots_root: Some(acts::RecordExport::root(closing)),
                after_closing: None,
            })
        }
        "delete_space" => act(acts::DeleteSpace { space }),
        "join_group" => {
            let group = "physicians".parse().unwrap();
            act(acts::JoinGroup { agent, group })
        }
        "leave_group" => {
            let group = "physicians".parse().unwrap();
            act(acts::LeaveGroup { agent, group })
        }
        "grant_role" => {
            let role = Role::Manager;
            act(acts::GrantRole { agent, role })
        }
        "name_deciders" => {
            let deciders = vec![scene.id(SpaceNo::Default, ELECTOR)];
            act(acts::NameDeciders { deciders })
        }
        "refuse_deciders" => act(acts::RefuseDeciders {}),
        "refuse_key" => {
            let kid = secret(place.key(98)).public().kid();
            act(acts::RefuseKey { agent, kid })
        }
        "set_approval_rule" => act(acts::SetApprovalRule {
            rule: "operate".parse().unwrap(),
            groups: vec!["surgeons".parse().unwrap()],
            need: 1,
            veto: true,
            overriders: None,
        }),
        "end_approval_rule" => {
            let rule = "operate".parse().unwrap();
            act(acts::EndApprovalRule { rule })
        }
        "require_approval_rules" => act(acts::RequireApprovalRules {}),
        "allow_any_approvers" => act(acts::AllowAnyApprovers {}),
        "set_tiers" => act(spending(&json!({}))),
        "end_tiers" => {
            let name = "spending".parse().unwrap();
            act(acts::EndTiers { name })
        }
        "record_override" => act(acts::RecordOverride { statement: scene.overriding(place), document: None }),
        "appoint_operator" => act(acts::AppointOperator { agent }),
        "dismiss_operator" => act(acts::DismissOperator { agent }),
        other => scene.meeting_sample(other).unwrap_or_else(|| panic!("no sample for {other}")),
    }
}
