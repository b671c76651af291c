//! The things that the group does. Each function uses one feature from beginning to end, and checks the result.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::process::Command;

use futures::future::LocalBoxFuture;
use serde_json::{Value, json};

use super::group::Group;
use super::record::contains;
use super::shell::{Shell, retry, text};
use super::words::{PRIVATE, erased_word};
use super::{deletions, federation, meetings, step};
use crate::extensions::tools;

/// Runs all activities side by side, again and again, until `end` is ready. Then each of them finishes what it has begun,
/// so each completes at least once.
pub async fn run_until(group: &Group, end: impl Future<Output = ()>) {
    let has_ended = &Cell::new(false);
    let ((), completed) = tokio::join!(
        async {
            end.await;
            has_ended.set(true);
        },
        futures::future::join_all([
            repeat("drafts", draft, group, has_ended),
            repeat("elections", election, group, has_ended),
            repeat("secret votes", secret_vote, group, has_ended),
            repeat("standing votes", standing_vote, group, has_ended),
            repeat("approvals", approval, group, has_ended),
            repeat("tool calls", tool_call, group, has_ended),
            repeat("seals", seal, group, has_ended),
            repeat("federated votes", federation::vote, group, has_ended),
            repeat("meetings", meetings::hold, group, has_ended),
            repeat("pieces of advice", advice, group, has_ended),
            repeat("erasures", erasure, group, has_ended),
            repeat("deleted spaces", deletions::delete_space, group, has_ended),
        ])
    );
    step(format_args!("completed {}", completed.join(", ")));
}

fn repeat<'a>(
    name: &'a str,
    activity: impl AsyncFn(&Group) + 'a,
    group: &'a Group,
    has_ended: &'a Cell<bool>,
) -> LocalBoxFuture<'a, String> {
    Box::pin(async move {
        let mut count = 0;
        while count == 0 || !has_ended.get() {
            activity(group).await;
            count += 1;
        }
        format!("{count} {name}")
    })
}

/// Two residents edit a draft at once, on any nodes. Its proposal has both edits.
async fn draft(group: &Group) {
    let [owner, editor, reader] = [1, 2, 3].map(|number| &group.residents[number]);
    let title = group.private_title("Benches for the yard");
    let replication = group.replication.lock().await;
    let new = format!("draft create --title '{title}' --text 'Buy two pine benches.' --editor {}", editor.id);
    let draft = owner.ok(&new).await;
    let path = format!("/drafts/{draft}");
    is_on_all_nodes(owner, &path, &json!({"title": title})).await;
    let edit = async |person: &Shell, old: &str, new: &str| {
        let is_done = async || text(&person.get(&path).await["text"]).contains(new);
        let edit = format!("draft edit {draft} --old {old} --new {new}");
        person.once(&edit, is_done).await;
    };
    tokio::join!(edit(owner, "two", "three"), edit(editor, "benches", "seats"));
    let merged = "Buy three pine seats.";
    is_on_all_nodes(owner, &path, &json!({"text": merged})).await;

    let is_submitted = |draft: &Value| draft["submission"].is_object();
    let submit = format!("draft submit {draft} --open --yes");
    owner.once(&submit, async || is_submitted(&owner.get(&path).await)).await;
    let submitted = owner.wait_for(&path, is_submitted).await;
    let proposal = text(&submitted["submission"]["proposal_id"]);
    group.record.add(format!("/proposals/{proposal}"), json!({"title": title, "description": merged}));
    comment(group, reader, &proposal, &format!("Who at {PRIVATE} will oil them?")).await;
    drop(replication);
    group.decide(&proposal, &group.residents, "for").await;
}

/// A backup and the loss of a disk keep only the comments that have reached other nodes, so this waits for that.
async fn comment(group: &Group, author: &Shell, proposal: &str, words: &str) {
    author.ok(&format!("proposal comment {proposal} '{words}'")).await;
    let (path, fields) = (format!("/proposals/{proposal}/comments"), json!({"text": words}));
    is_on_all_nodes(author, &path, &fields).await;
    if words.contains(PRIVATE) {
        group.record.add(path, fields);
    }
}

async fn is_on_all_nodes(reader: &Shell, path: &str, fields: &Value) {
    for node in reader.endpoints() {
        retry(async || match reader.get_from(&node, path).await? {
            answer if contains(&answer, fields) => Ok(()),
            answer => Err(format!("{node}{path} lacks {fields}: {answer}")),
        })
        .await;
    }
}

/// Two seats are filled by the single transferable vote, with hidden results.
async fn election(group: &Group) {
    let [ada, bo, cem] = ["Arm, Ada", "Bell, Bo", "Çelik, Cem"].map(|name| format!("'{name} ({PRIVATE})'"));
    let options =
        format!("--method ranked-choice --seats 2 --hide-results --option {ada} --option {bo} --option {cem}");
    let proposal = group.propose(&group.residents[2], &group.private_title("The board"), &options).await;
    let (majority, minority) = group.residents.split_at(4);
    group.vote(&proposal, &minority[0], &bo).await;
    let decided = group.decide(&proposal, majority, &format!("{cem} {ada}")).await;
    assert_eq!(decided["elected"], json!(["option-03", "option-01"]), "{decided}");
}

async fn secret_vote(group: &Group) {
    let proposal = group.propose(&group.residents[3], &group.private_title("A new caretaker"), "--secret").await;
    let (majority, minority) = group.residents.split_at(3);
    for voter in minority {
        group.vote(&proposal, voter, "against --secret").await;
    }
    let decided = group.decide(&proposal, majority, "for --secret").await;
    assert_eq!(decided["votes"], json!({"for": 3, "against": 2, "abstain": 0, "total": 5}), "{decided}");
}

/// The third ballot makes the vote pass, and it ends a year before its deadline.
async fn standing_vote(group: &Group) {
    let title = group.private_title("Quiet hours");
    let proposal = group.propose(&group.residents[4], &title, "--period 365d --hold 2s").await;
    group.vote(&proposal, &group.residents[0], "against").await;
    group.vote(&proposal, &group.residents[1], "for").await;
    let decided = group.decide(&proposal, &group.residents[2..3], "for").await;
    assert_eq!(decided["outcome"], "approved", "{decided}");
}

/// A command runs once the treasurers have approved it.
async fn approval(group: &Group) {
    let (requester, title) = (&group.residents[4], group.private_title("Pay the gardener"));
    let ticket = format!("ticket-{}.json", group.number());
    let ask = format!("gate --rule pay --title '{title}' --detach {ticket} -- /bin/echo paid by {PRIVATE}");
    let request = requester.ok(&ask).await;
    group.record.add(format!("/proposals/{request}"), json!({"title": title}));
    group.approve(&request).await;
    let path = format!("/approvals/{request}");
    let is_used = async || requester.get(&path).await["status"] == "used";
    // The command runs at most once, so it does not run if the answer to the use of the approval is lost.
    if let Some(output) = requester.once(&format!("gate --resume {ticket}"), is_used).await {
        assert_eq!(output, format!("paid by {PRIVATE}"));
    }
    group.record.add(path, json!({"status": "used"}));
}

/// A model repeats a call through the proxy until it has the result. Each approval lets at most one call through.
async fn tool_call(group: &Group) {
    let (model, payee) = (&group.model, group.private_title("The plumber"));
    fs::write(model.path("bank.toml"), tools::bank_policy("pay")).unwrap();
    let mut approved = BTreeSet::new();
    retry(async || {
        let proxy = model.command("mcp proxy --policy bank.toml --wait 1s");
        let answer = tools::call_pay(proxy, &payee).await?;
        if let Some(request) = tools::awaited_request(&answer)
            && approved.insert(request.to_owned())
        {
            group.approve(request).await;
        }
        (answer == "paid").then_some(()).ok_or(answer)
    })
    .await;
    let calls = fs::read_to_string(model.path("calls")).unwrap();
    let calls = calls.matches(&json!(payee).to_string()).count();
    assert!((1..=approved.len()).contains(&calls), "{calls} calls with {approved:?}");
}

/// The seats sign a file together, and OpenSSH accepts the signature.
async fn seal(group: &Group) {
    let (requester, title) = (&group.residents[0], group.private_title("The minutes"));
    fs::write(requester.path("minutes.txt"), &title).unwrap();
    let request = requester.ok(&format!("signer request minutes minutes.txt --title '{title}' --detach")).await;
    group.record.add(format!("/proposals/{request}"), json!({"title": title}));
    group.approve(&request).await;
    requester.save(&format!("signer request --resume {request} --out -"), "minutes.sig").await;
    requester.save("signer key minutes", "signers").await;
    let verified = Command::new("ssh-keygen")
        .args("-Y verify -f signers -I minutes -n file -s minutes.sig".split(' '))
        .current_dir(requester.path("."))
        .stdin(File::open(requester.path("minutes.txt")).unwrap())
        .output()
        .unwrap();
    assert!(verified.status.success(), "{request}: {verified:?}");
}

/// Advice on a proposal warns that a similar one was rejected.
async fn advice(group: &Group) {
    let (author, voters) = (&group.residents[0], &group.residents[1..3]);
    let title = group.private_title("Solar panels on the roof");
    let electorate = format!("--electorate {}", super::group::ids(voters));
    let rejected = group.propose(author, &title, &electorate).await;
    group.decide(&rejected, voters, &format!("against --reason '{PRIVATE} has too much shade.'")).await;
    let again = group.propose(author, &title, &electorate).await;
    let advice = voters[0].ok(&format!("proposal advice {again}")).await;
    let warning = format!("The similar {rejected} was rejected");
    assert!(advice.contains(&warning), "{advice}");
    group.decide(&again, voters, "for").await;
}

/// A resident's texts, a private proposal and a public one get orders to be erased. Each has a word of its own.
pub async fn erasure(group: &Group) {
    let (owner, resident) = (&group.residents[0], &group.residents[4]);
    let electorate = format!("--electorate {}", resident.id);
    let order = async |person: &Shell, command: String, word| {
        // If the answer is lost, the refusal of the second attempt names the order.
        let answer = retry(async || match person.run(&format!("erasure {command}")).await {
            Err(refusal) if refusal.contains("already orders") => Ok(refusal),
            answer => answer,
        })
        .await;
        let mut words = answer.split(|it: char| !it.is_alphanumeric() && it != '_');
        let id = words.find(|word| word.starts_with("erasure_")).expect(&answer);
        group.record.add_erasure(id, word);
    };
    for is_whole_proposal in [false, true] {
        let word = erased_word(group.number());
        let subject = if is_whole_proposal { &format!("Expel Mr {word}") } else { "The bins" };
        let proposal = group.propose(owner, &group.private_title(subject), &electorate).await;
        let replication = group.replication.lock().await;
        comment(group, resident, &proposal, &format!("Ask Mr {word}.")).await;
        drop(replication);
        group.vote(&proposal, resident, &format!("for --reason 'Mr {word} is to blame.'")).await;
        group.certified(&proposal).await;
        if is_whole_proposal {
            order(owner, format!("erase-proposal {proposal}"), word).await
        } else {
            order(resident, format!("erase-texts {} --proposal {proposal}", resident.id), word).await
        }
    }
    let (word, decider) = (erased_word(group.number()), &group.deciders[1..2]);
    let title = group.public_title(&format!("Ban Mr {word}"));
    let proposal = group.propose(&decider[0], &title, "--electorate ben").await;
    group.decide(&proposal, decider, "for").await;
    order(&group.operator, format!("erase-proposal {proposal}"), word).await;
}
