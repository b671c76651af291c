//! Sources that change a result, lack a certificate, or were restored.

use aegis_answers::results::{DECISIONS, Decision};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::*;

fn replacing(from: String, to: String) -> made_node::AnswerDamage {
    Box::new(move |body| *body = String::from_utf8_lossy(body).replace(&from, &to).into_bytes())
}

async fn published(mirror: &MirrorRun) -> Vec<Decision> {
    let (url, _serving) = mirror.serve(|_| {}).await;
    let client = Client::new(&[url], None, None, Duration::from_mins(1)).unwrap();
    client.read(&DECISIONS.target()).await.unwrap().value.decisions
}

#[tokio::test]
async fn a_result_that_differs_from_its_certificate_is_invalid() {
    let node = MadeNode::with_bundle(BUNDLE).await;
    let (ordinal, envelope) = node.content().certificates.clone().pop_first().unwrap();
    let envelope: serde_json::Value = envelope.parse().unwrap();
    let signed = String::from_utf8(STANDARD.decode(envelope["payload"].as_str().unwrap()).unwrap()).unwrap();
    let with_ordinal = |ordinal| format!(r#""ordinal":"{ordinal}""#);
    let raised = signed.replace(&with_ordinal(ordinal), &with_ordinal(ordinal + 1));
    for (from, to) in [
        (r#""outcome":"approved""#.to_owned(), r#""outcome":"rejected""#.to_owned()),
        (STANDARD.encode(&signed), STANDARD.encode(&raised)),
    ] {
        let mirror = MirrorRun::of(&node);
        node.content().damage = Some(replacing(from, to.clone()));
        let (synced, status) = mirror.try_sync().await;
        assert!(matches!(synced, Err(MirrorError::Sync(SyncError::Invalid { .. }))), "{to}: {synced:?}");
        assert_eq!((status.closings.total(), alarms(&status)), (0, vec![MirrorAlarmKind::SyncFailing]));
        node.content().damage = None;
        assert_eq!(mirror.sync().await.closings.recounted, 1);
    }
}

#[tokio::test]
async fn a_copy_that_has_believed_a_source_is_repaired() {
    use crate::store::records::ClosingContent;
    let node = MadeNode::with_bundle(BUNDLE).await;
    let mirror = MirrorRun::of(&node);
    mirror.sync().await;
    let right = json!(published(&mirror).await);
    for (keeps_certificate, is_superseded) in [(true, false), (true, true), (false, true)] {
        let mut follower = mirror.open().unwrap().into_follower();
        let closings = &mut follower.state.current.closings;
        let mut closing = closings.descending(u64::MAX).unwrap().next().unwrap().unwrap();
        closing.listed.outcome = aegis_ledger::Outcome::Rejected.into();
        closing.certificate = closing.certificate.filter(|_| keeps_certificate);
        let content = if is_superseded { ClosingContent::Superseded } else { closing.content.clone() };
        closings.update(closing, content).unwrap();
        drop(follower);
        assert_eq!(mirror.sync().await.closings.recounted, 1);
        assert_eq!(json!(published(&mirror).await), right);
    }
}

#[tokio::test]
async fn a_missing_certificate_raises_an_alarm_and_what_is_not_recounted_is_marked() {
    let node = MadeNode::with_closings(4).await;
    let mirror = MirrorRun::of(&node);
    for (uncertified, expected) in [(2, &[MirrorAlarmKind::MissingCertificate][..]), (5, &[])] {
        node.content().uncertified = [uncertified].into();
        assert_eq!(alarms(&mirror.sync().await), expected);
        node.content().close(1);
    }
    assert_eq!(published(&mirror).await[0].unproved, ["title", "votes"]);
}

#[tokio::test]
async fn a_new_mirror_of_a_restored_cluster_says_that_it_cannot_tell_what_was_lost() {
    let mirror = MirrorRun::of(&MadeNode::with_closings(0).await);
    let handle = mirror.open().unwrap().handle();
    let mut state = (*handle.state()).clone();
    let texts = |state: &CopyState, accepted: &[u64]| -> Vec<_> {
        let alarms = crate::status::alarms(state, &handle.gossip.status(), accepted);
        alarms.into_iter().map(|it| (it.is_critical(), it.text)).collect()
    };
    assert_eq!(texts(&state, &[]), []);
    (state.current.number, state.current.position.lost_at_source) = (7, 2);
    let [(false, text)] = &texts(&state, &[])[..] else { panic!() };
    assert!(text.contains("cannot tell what was lost") && text.ends_with("the loss of 2 decisions."), "{text}");
    assert_eq!(texts(&state, &[7]), []);
}

#[tokio::test]
async fn a_second_run_reads_the_whole_list_only_from_other_sources_or_on_request() {
    let node = MadeNode::with_closings(12).await;
    let mut mirror = MirrorRun::of(&node);
    mirror.sync().await;
    for (rereads, sources, is_whole) in [(false, 1, false), (true, 1, true), (false, 2, true), (false, 2, false)] {
        (mirror.rereads, mirror.from) = (rereads, vec![node.url.clone()]);
        mirror.from.extend((sources == 2).then(|| format!("{}/other", node.url)));
        node.content().asked.clear();
        mirror.sync().await;
        let pages = node.content().asked.iter().filter(|path| path.ends_with("/decisions")).count();
        assert_eq!(pages > 1, is_whole, "{rereads} {sources}");
    }
}

#[tokio::test]
async fn a_source_cannot_pass_a_closing_off_as_an_earlier_one_of_another_proposal() {
    let node = MadeNode::with_closings(3).await;
    let mirror = MirrorRun::of(&node);
    let item = |ordinal| {
        let proposal = statement(&node.content().certificates[&ordinal]).proposal;
        format!(r#""proposal_id":"{proposal}""#)
    };
    let lie = replacing(item(1), item(3));
    node.content().damage = Some(lie);
    let status = mirror.sync().await;
    assert_eq!((status.closings.superseded, alarms(&status)), (0, vec![MirrorAlarmKind::MissingCertificate]));
    node.content().damage = None;
    assert_eq!(mirror.sync().await.closings.withheld, 3);
}
