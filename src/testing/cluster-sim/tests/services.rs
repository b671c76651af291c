//! A service registers by a request.

use std::fs;

use aegis_simulation::cluster::Cluster;

use crate::support::begun;

fn request(cluster: &mut Cluster, words: &str) {
    let request = cluster.cli_ok(&format!("agent request bot --key bot.pem {words}"));
    fs::write(cluster.world.path("bot.json"), request).unwrap();
}

#[test]
fn an_operator_registers_no_more_than_it_has_confirmed() {
    let cluster = &mut begun(Cluster::with_three_seats());
    cluster.cli_ok("keygen bot.pem");
    cluster.cli_ok("space create shop --rules services");
    cluster.cli_ok("init --dir other");
    for (asked, expected) in [
        ("--weight 9", "confirm that with --weight 9"),
        ("--type oracle", "confirm that with --type oracle"),
        ("--space shop", "is for another space"),
        ("--genesis other/genesis.json", "the request is for the cluster"),
    ] {
        request(cluster, asked);
        let refused = cluster.cli("agent register --request bot.json");
        assert!(refused.code != Some(0) && refused.stderr.contains(expected), "{refused:?}");
    }
    request(cluster, "--type oracle --weight 9");
    assert!(
        cluster.cli("agent register ann --request bot.json --type oracle --weight 9").stderr.contains("another id")
    );
    assert!(cluster.cli_ok("agent register --request bot.json --type oracle --weight 9").contains("bot attested"));
}
