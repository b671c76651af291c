//! The residents hold general meetings.

use std::fs;

use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::group::Group;
use super::shell::{Shell, text};
use super::words::PRIVATE;

/// The rules take effect within a week.
pub async fn adopt_rules(group: &Group) {
    let rules = json!({"meeting_rules": {"notice_days": 0, "quorum_share": "1/2", "quorum_members": 0, "proxies": 1,
        "weighted": false, "only_noticed": false, "last_call_s": 15}});
    let options = format!("--type configuration_change --content {rules}");
    let title = group.private_title("The meetings");
    let proposal = group.propose(&group.residents[0], &title, &options).await;
    group.decide(&proposal, &group.residents, "for").await;
}

struct Meeting {
    id: String,
    path: String,
    ends_at: Timestamp,
}

impl Meeting {
    /// Plans a meeting that starts at once.
    async fn plan(group: &Group) -> Self {
        let (chair, secretary) = (&group.residents[0], &group.residents[1]);
        let title = group.private_title("The meeting");
        let now: Timestamp = text(&chair.get("/status").await["ledger_time"]).parse().unwrap();
        let ends_at = now + SignedDuration::from_hours(2);
        let plan = format!(
            "meeting create '{title}' '{PRIVATE} Hall' {} {} --starts-at {now} --ends-at {ends_at}",
            chair.id, secretary.id,
        );
        let fields = json!({"title": title});
        let id = text(&chair.create(&plan, "/meetings", &fields).await["meeting_id"]);
        let path = format!("/meetings/{id}");
        group.record.add(path.clone(), fields);
        Self { id, path, ends_at }
    }

    /// Takes a step, after which the meeting, or a part like `/attendance`, has these fields.
    async fn act(&self, member: &Shell, step: &str, rest: &str, (part, fields): (&str, Value)) {
        let command = format!("meeting {step} {} {rest}", self.id);
        member.create(&command, &format!("{}{part}", self.path), &fields).await;
    }
}

/// A motion passes with the help of a proxy, and the signed minutes prove that.
pub async fn hold(group: &Group) {
    let [chair, secretary, member, holder, giver] = &group.residents[..] else { unreachable!() };
    let (meeting, title) = (Meeting::plan(group).await, group.private_title("A new roof"));
    let motion = json!({"title": title, "description": "", "type": "decision", "content": {},
        "voting_deadline": meeting.ends_at.to_string(), "metadata": {"aegis": {"meeting": meeting.id}}});
    fs::write(member.path("motion.json"), motion.to_string()).unwrap();
    let (propose, fields) = ("propose --file motion.json", json!({"title": title}));
    let proposed = member.create(propose, &meeting.path, &fields).await;
    let (motion, digest) = (text(&proposed["proposal_id"]), text(&proposed["digest"]));
    let noticed = ("", json!({"is_noticed": true}));
    meeting.act(chair, "give-notice", &digest, noticed).await;

    let of = |member: &Shell, name: &str, value: Value| ("/attendance", json!({"agent_id": member.id, name: value}));
    let (to, given) = (format!("--holder {}", holder.id), of(giver, "holder", json!(holder.id)));
    meeting.act(giver, "give-proxy", &to, given).await;
    let held = of(holder, "holds", json!([giver.id]));
    meeting.act(holder, "accept-proxy", &giver.id, held).await;
    for member in [chair, secretary, member, holder] {
        let present = of(member, "is_present", json!(true));
        meeting.act(member, "attend", "", present).await;
    }

    let opened = ("", json!({"proposal_id": motion, "round": 1}));
    meeting.act(chair, "open-vote", &motion, opened).await;
    for voter in [chair, secretary] {
        group.vote(&motion, voter, "against").await;
    }
    let decided = group.decide(&motion, &group.residents[2..4], "for").await;
    assert_eq!(decided["outcome"], "approved", "{decided}");
    let over = ("", json!({"status": "over"}));
    meeting.act(chair, "end", "", over).await;
    sign_minutes(group, &meeting).await;
}

async fn sign_minutes(group: &Group, meeting: &Meeting) {
    let (officers, secretary) = (&group.residents[..2], &group.residents[1]);
    let draft = format!("{:064} --notes '{PRIVATE} was calm.'", group.number());
    let drafted = ("", json!({"signers": []}));
    meeting.act(secretary, "draft-minutes", &draft, drafted).await;
    let digest = text(&secretary.get(&meeting.path).await["minutes"]["digest"]);
    let mut signers = Vec::new();
    for officer in officers {
        signers.push(&officer.id);
        let signed = ("", json!({"signers": signers}));
        meeting.act(officer, "sign-minutes", &digest, signed).await;
    }
    let signed = json!({"digest": digest, "signers": signers});
    group.record.add(meeting.path.clone(), signed);

    let file = secretary.get(&format!("{}/bundle", meeting.path)).await;
    fs::write(secretary.path("minutes.json"), file.to_string()).unwrap();
    let verify = "verify --minutes minutes.json --genesis genesis.json";
    secretary.run(verify).await.unwrap();
}
