//! A committee whose keys the operator never sees.

use serde_json::Value;

use crate::support::cluster::{aegis, aegis_ok, read};

#[test]
fn nodes_can_make_their_own_seat_keys() {
    let dir = tempfile::tempdir().unwrap();
    let path = |name: &str| dir.path().join(name).display().to_string();
    let keys = ["1", "2", "3", "4"].map(|node| {
        let made = aegis_ok(&["-o", "json", "keygen", &path(node)]);
        serde_json::from_str::<Value>(&made).unwrap()["jwk"].take()
    });
    let (cluster, texts) = (path("c"), keys.each_ref().map(Value::to_string));
    let mut words = vec!["init", "--committee", "--dir", &cluster];
    words.extend(texts.iter().flat_map(|key| ["--seat-public-key", key]));
    assert_eq!(aegis(&words[..10]).status.code(), Some(2));
    aegis_ok(&words);
    let genesis = std::fs::read(path("c/genesis.json")).unwrap();
    let genesis: Value = serde_json::from_slice(&genesis).unwrap();
    for (seat, key) in keys.iter().enumerate() {
        assert_eq!(genesis["committee"][seat]["public_key"], *key);
        let node = dir.path().join(format!("c/node-{}", seat + 1));
        assert!(!node.join("seat-key.pem").exists());
        assert!(read(&node.join("node.toml")).contains("seat-key.pem"));
    }
}
