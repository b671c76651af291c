use super::*;

fn settings(values: Value) -> Settings {
    serde_json::from_value(values).unwrap()
}

fn reports(nodes: &[Value]) -> Vec<SettingsReport> {
    let report = |(node, values): (u64, &Value)| SettingsReport {
        node,
        source: format!("node-{node}"),
        settings: settings(values.clone()),
        admin_token_check: 0,
    };
    (1..).zip(nodes).map(report).collect()
}

fn known(nodes: &[Value]) -> Inheritance {
    let mut known = Inheritance::default();
    known.add(reports(nodes));
    known
}

fn new_node(known: &Inheritance, predecessor: Option<u64>) -> Config {
    blank().with_settings(&known.for_node(predecessor)).unwrap()
}

fn left_out(known: &Inheritance) -> Vec<String> {
    let left = known.left_out(|node| new_node(known, Some(node)));
    let line = |it: LeftSetting| format!("{} = {} on {}", it.key, it.value, it.sources.join(" "));
    left.into_iter().map(line).collect()
}

#[test]
fn every_key_has_a_scope() {
    for key in blank().values().keys() {
        assert!(scope(key).is_some(), "add {key} to `scope`: does it belong to the cluster, or to one machine?");
    }
}

#[test]
fn every_changed_key_is_taken_over_or_named() {
    for (key, default) in blank().values() {
        let changed = match (&*key, &default) {
            _ if scope(&key) == Some(Scope::Identity) => continue,
            ("storage.encryption", _) => json!("declared"),
            ("cluster.level_max", _) => json!(9),
            ("log.level", _) => json!("warn"),
            ("log.format", _) => json!("json"),
            ("api.public_url" | "api.registrar_url", _) => json!("https://aegis.example.org"),
            ("api.origins", _) => json!(["https://example.org"]),
            ("api.trusted_proxies", _) => json!(["10.0.0.0/8"]),
            (_, Value::Bool(switch)) => json!(!switch),
            (_, Value::Number(number)) => json!(number.as_u64().unwrap() + 1),
            _ if scope(&key) == Some(Scope::Machine) => json!("elsewhere"),
            _ => json!(6),
        };
        let known = known(&[json!({&key: changed})]);
        let expected = if new_node(&known, None).values()[&key] == changed {
            Vec::new()
        } else {
            vec![format!("{key} = {changed} on node-1")]
        };
        assert_eq!(left_out(&known), expected);
        assert_eq!(expected.is_empty(), scope(&key) != Some(Scope::Machine), "{key}");
    }
}

#[test]
fn one_node_cannot_loosen_the_settings_of_any_new_node() {
    let honest = json!({"api.open_reads": false, "raft.clock_tolerance_ms": 1000});
    let liar = json!({"api.open_reads": true, "api.origins": ["*"], "raft.clock_tolerance_ms": 60_000});
    let known = known(&[liar, honest.clone(), honest]);
    let successor = new_node(&known, Some(1));
    assert!(!successor.api.open_reads && successor.api.origins.is_empty());
    assert_eq!(successor.raft.clock_tolerance_ms, 1000);
    assert_eq!(
        left_out(&known),
        [
            "api.open_reads = true on node-1",
            r#"api.origins = ["*"] on node-1"#,
            "raft.clock_tolerance_ms = 60000 on node-1"
        ]
    );
}

#[test]
fn one_protected_node_of_any_time_protects_new_nodes() {
    let open = json!({"api.open_reads": true, "api.plain_http": true});
    let mut known = known(&[json!({"api.open_reads": true, "api.plain_http": false}), open.clone(), open.clone()]);
    assert!(new_node(&known, None).api.open_reads);
    known.add(reports(&[json!({"api.open_reads": false, "raft.log_kept": 5})]));
    let new = new_node(&known, Some(2));
    assert!(!new.api.open_reads && !new.api.plain_http);
    assert_eq!(new.raft, blank().raft);
    assert_eq!(known.lacking_in(&new), Settings::new());
    let open = blank().with_settings(&settings(open)).unwrap();
    assert_eq!(known.lacking_in(&open), settings(json!({"api.open_reads": false, "api.plain_http": false})));
}

#[test]
fn reports_of_old_versions_give_a_closed_node_and_new_reports_name_its_protections() {
    let new = new_node(&known(&[json!({}), json!({}), json!({})]), None).settings();
    assert_eq!((&new["api.open_reads"], &new["api.plain_http"]), (&json!(false), &json!(false)));
}

#[test]
fn a_successor_gets_the_memory_of_its_predecessor() {
    let usual = json!({"storage.cache_mib": 64});
    let known = known(&[usual.clone(), usual, json!({"storage.cache_mib": 512})]);
    let cache = |predecessor| new_node(&known, predecessor).storage.cache_mib;
    assert_eq!((cache(Some(3)), cache(Some(9)), cache(None)), (512, 64, 64));
}

#[test]
fn unknown_keys_and_invalid_values_are_only_named() {
    let known = known(&[json!({
        "api.future": 1, "api.open_reads": "no", "raft.heartbeat_ms": 5000, "autopilot.replace": true,
    })]);
    assert!(new_node(&known, None).autopilot.replace);
    assert_eq!(
        left_out(&known),
        ["api.future = 1 on node-1", r#"api.open_reads = "no" on node-1"#, "raft.heartbeat_ms = 5000 on node-1"]
    );
}

#[test]
fn a_report_has_relative_paths_and_no_digest_of_the_token() {
    let mut config = blank();
    config.log.file = Some("/var/log/aegis.log".into());
    config.resolve("/etc/aegis".as_ref());
    let settings = config.settings();
    assert_eq!(settings["storage.dir"], "store");
    assert_eq!(settings["log.file"], "/var/log/aegis.log");
    assert!(!settings.contains_key("cluster.admin_token_sha256"));
}
