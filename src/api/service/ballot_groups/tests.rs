use aegis_crypto::claims::VoteClaims;
use aegis_crypto::{Digest, SecretKey, Typ, jws};
use aegis_ledger::SignedBallot;
use futures::future::join_all;
use tokio::time::sleep;

use super::*;

fn ballot(voter: &str) -> ReceivedBallot {
    let claims = VoteClaims {
        aud: Digest::ZERO,
        sub: voter.to_owned(),
        proposal: "prop_1".into(),
        digest: Digest::ZERO,
        round: 1,
        said: "for".into(),
        confidence: "1".into(),
        justification_sha256: None,
        jti: "018f-0000-0000-0000-0001".into(),
        iat: 0,
        exp: None,
        seq: None,
    };
    let jws = jws::sign(Typ::VOTE, &SecretKey::from_seed(&[1; 32]), &claims).unwrap();
    ReceivedBallot { signed: Arc::new(SignedBallot::parse(&jws).unwrap()), justification: None }
}

/// Casts the ballots of all voters at once, and returns the voters of each entry. The leader answers after `latency`.
async fn entries(voters: &[&str], latency: Duration) -> Vec<String> {
    let entries = Arc::new(Mutex::new(Vec::new()));
    let submitted = Arc::clone(&entries);
    let groups = BallotGroups::new(move |ballots| {
        let voters = ballots.iter().map(|it| it.signed.ballot().voter.as_str());
        let voters = voters.collect::<Vec<_>>().join(" ");
        submitted.lock().push(voters);
        Box::pin(async move {
            sleep(latency).await;
            Err(SubmitError::Unknown.into())
        })
    });
    join_all(voters.iter().map(|voter| groups.cast(ballot(voter)))).await;
    assert!(groups.by_space.lock().is_empty());
    entries.lock().clone()
}

#[tokio::test(start_paused = true)]
async fn a_lone_ballot_does_not_wait() {
    let began = Instant::now();
    assert_eq!(entries(&["a"], Duration::ZERO).await, ["a"]);
    assert_eq!(began.elapsed(), Duration::ZERO);
}

#[tokio::test(start_paused = true)]
async fn ballots_that_arrive_together_share_an_entry() {
    let entries = entries(&["a", "b", "c", "d"], TURN_MAX / 2).await;
    assert_eq!(entries, ["a", "b c d"]);
}

#[tokio::test(start_paused = true)]
async fn ballots_of_different_spaces_never_share_an_entry() {
    let spaces = ["0123456789abcdef.", "", "fedcba9876543210."];
    let voters = ["a", "b", "c"].map(|name| spaces.map(|space| format!("{space}{name}")));
    let voters: Vec<_> = voters.iter().flatten().map(String::as_str).collect();
    let mut entries = entries(&voters, TURN_MAX / 2).await;
    entries.sort();
    let expected = spaces.map(|space| [format!("{space}a"), format!("{space}b {space}c")]);
    assert_eq!(entries, expected.concat());
}

#[tokio::test(start_paused = true)]
async fn a_ballot_needs_one_round_trip_on_a_long_link() {
    let round_trip = Duration::from_millis(30);
    let groups = &BallotGroups::new(move |_| {
        Box::pin(async move {
            sleep(round_trip).await;
            Err(SubmitError::Unknown.into())
        })
    });
    join_all((0..16).map(|voter| async move {
        sleep(round_trip * voter / 16).await;
        let began = Instant::now();
        assert!(groups.cast(ballot("a")).await.is_err());
        assert!(began.elapsed() <= round_trip * 11 / 10);
    }))
    .await;
}
