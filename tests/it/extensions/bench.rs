//! `aegis bench local`, with the clusters that it starts.

use crate::support::cluster::aegis;

#[test]
fn raft_alone_is_shown_beside_raft_with_a_committee_and_each_has_a_bottleneck() {
    let words = "bench local --duration 1 --connections 2 --ballots 200";
    let output = aegis(&words.split(' ').collect::<Vec<_>>());
    assert!(output.status.success(), "{output:?}");
    let [table, notes] = [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap());
    for cluster in ["Raft alone", "Raft and committee"] {
        assert!(table.contains(&format!("\n| {cluster} | 2 | 1 | ")), "{table}");
        assert!(notes.contains(&format!("{cluster}, 2 connections: ")), "{notes}");
    }
}
