//! Monitoring: alerts must fire when they should, panels must query metrics that exist, and the
//! guide must explain both.

use std::collections::BTreeSet;
use std::process::Command;

use aegis_api::metrics::NAMES;

use crate::support::files::{project, read};
use crate::support::monitoring::{PanelQuery, array, dashboards, items, panel_queries, yaml};

/// The suffixes that Prometheus adds to the name of a histogram.
const HISTOGRAM_SERIES: [&str; 3] = ["_bucket", "_sum", "_count"];

/// The files with alerts, each with the page that explains them.
const ALERT_FILES: [(&str, &str); 2] = [
    ("config/prometheus/alerts.yml", "docs/monitoring.md"),
    ("config/prometheus/mirror_alerts.yml", "docs/mirrors.md"),
];
const ALERT_TESTS: [&str; 2] = ["alerts_test.yml", "alerts_days_test.yml"];

/// Returns this project's metrics in a query.
fn metrics_in(expr: &str) -> impl Iterator<Item = &str> {
    expr.split(|c: char| !(c.is_ascii_alphanumeric() || c == '_')).filter(|word| is_ours(word)).map(|word| {
        let base = HISTOGRAM_SERIES.iter().find_map(|suffix| word.strip_suffix(suffix));
        base.filter(|base| NAMES.contains(base)).unwrap_or(word)
    })
}

fn promtool(arguments: &[&str]) {
    let output = Command::new("promtool").args(arguments).current_dir(project("config/prometheus")).output().unwrap();
    assert!(
        output.status.success(),
        "promtool {arguments:?}:\n{}{}",
        String::from_utf8_lossy(&output.stdout),
        String::from_utf8_lossy(&output.stderr),
    );
}

#[test]
fn prometheus_accepts_its_configurations() {
    aegis_testkit::needs!("promtool");
    promtool(&["check", "config", "prometheus.yml", "compose.yml", "local.yml"]);
}

#[test]
fn alerts_fire_when_they_should_and_are_silent_when_not() {
    aegis_testkit::needs!("promtool");
    promtool(&[["test", "rules"], ALERT_TESTS].concat());
}

#[test]
fn every_alert_is_tested_both_ways_and_explained() {
    for (rules, page) in ALERT_FILES {
        check_alerts(&read(rules), page);
    }
}

fn check_alerts(rules: &str, page: &str) {
    let files = ALERT_TESTS.map(|name| read(&format!("config/prometheus/{name}")));
    let (rules, files) = (yaml(rules), files.each_ref().map(|text| yaml(text)));
    let (mut fires, mut silent) = (BTreeSet::new(), BTreeSet::new());
    for case in files.iter().flat_map(|file| items(&file["tests"])).flat_map(|test| items(&test["alert_rule_test"])) {
        let name = case["alertname"].as_str().unwrap();
        let set = if items(&case["exp_alerts"]).is_empty() { &mut silent } else { &mut fires };
        set.insert(name);
    }
    let guide = read(page);
    let headings: BTreeSet<_> = guide.lines().filter_map(|line| line.strip_prefix("### ")).collect();
    let mut names = BTreeSet::new();
    for rule in items(&rules["groups"])
        .iter()
        .flat_map(|group| items(&group["rules"]))
        .filter(|rule| !rule.contains_mapping_key("record"))
    {
        let name = rule["alert"].as_str().unwrap();
        names.insert(name);
        assert!(fires.contains(name), "no test in which {name} fires");
        assert!(silent.contains(name), "no test in which {name} is silent");
        assert!(headings.contains(name), "{page} has no section {name}");
        let severity = rule["labels"]["severity"].as_str();
        assert!(matches!(severity, Some("critical" | "warning")), "{name}: {severity:?}");
        assert!(rule["for"].as_str().is_some(), "{name} fires at once");
        let annotations = &rule["annotations"];
        for annotation in ["summary", "description"] {
            assert!(annotations[annotation].as_str().is_some(), "{name} has no {annotation}");
        }
        let anchor = format!("{page}#{}", name.to_lowercase());
        assert_eq!(annotations["runbook"].as_str(), Some(anchor.as_str()), "{name}");
    }
    let explained: BTreeSet<_> = headings.into_iter().filter(|heading| heading.starts_with("Aegis")).collect();
    assert_eq!(explained, names, "the guide does not explain exactly the existing alerts");
}

#[test]
fn rules_and_panels_name_metrics_that_exist() {
    let files = ALERT_FILES.map(|(rules, _)| read(rules));
    let files = files.each_ref().map(|text| yaml(text));
    let alerts =
        files.iter().flat_map(|rules| items(&rules["groups"])).flat_map(|group| items(&group["rules"])).map(|rule| {
            let expr = rule["expr"].as_str().unwrap().to_owned();
            let name = rule.as_mapping_get("record");
            PanelQuery { place: name.unwrap_or_else(|| &rule["alert"]).as_str().unwrap().to_owned(), expr }
        });
    for PanelQuery { place, expr } in alerts.chain(panel_queries()) {
        for metric in metrics_in(&expr) {
            let mut of_services = aegis_mirror::metric_names().chain(aegis_probes::metric_names());
            assert!(
                NAMES.contains(&metric) || of_services.any(|it| it == metric),
                "{place} asks for {metric}, which nobody records"
            );
        }
    }
}

#[test]
fn dashboards_and_rules_do_not_mix_several_clusters() {
    for PanelQuery { place, expr } in panel_queries() {
        let selectors = expr.matches("{job=\"$job\",cluster=\"$cluster\"").count();
        assert!(selectors >= metrics_in(&expr).count(), "{place} mixes several clusters: {expr}");
    }
    for (file, dashboard) in dashboards() {
        let variables = array(&dashboard["templating"]["list"]).iter();
        let names: Vec<_> = variables.map(|variable| &variable["name"]).collect();
        assert_eq!(names, ["job", "cluster"], "{file}");
    }
    let rules = read("config/prometheus/alerts.yml");
    for place in ["by (", "on ("] {
        for labels in rules.split(place).skip(1) {
            assert!(labels.starts_with("job, "), "{place}{labels:.40}");
        }
    }
}

#[test]
fn a_panel_shows_every_metric_of_the_committee() {
    let queries = panel_queries();
    let shown: BTreeSet<_> = queries.iter().flat_map(|query| metrics_in(&query.expr)).collect();
    let hidden: Vec<_> =
        NAMES.iter().filter(|name| name.starts_with("aegis_committee_") && !shown.contains(**name)).collect();
    assert!(hidden.is_empty(), "{hidden:?}");
}

/// Whether a metric belongs to this project, by its name.
fn is_ours(name: &str) -> bool {
    let prefixes = ["aegis_", "consensus_", "byzantine_"];
    prefixes.iter().any(|prefix| name.starts_with(prefix))
}

#[test]
fn the_guide_lists_every_metric_and_no_other() {
    let names = NAMES.iter().copied().chain(aegis_probes::metric_names());
    let (of_drafts, others): (BTreeSet<_>, _) = names.partition(|name| name.starts_with("aegis_drafts_"));
    for (guide, names) in [
        ("docs/reference/metrics.md", others),
        ("docs/operations/drafts.md", of_drafts),
        ("docs/reference/mirror.md", aegis_mirror::metric_names().collect()),
    ] {
        let guide = read(guide);
        let listed: BTreeSet<_> = guide
            .lines()
            .filter_map(|line| line.strip_prefix("| `")?.split_once('`'))
            .map(|(name, _)| name)
            .filter(|name| is_ours(name))
            .collect();
        assert_eq!(listed, names);
    }
}

#[test]
fn dashboards_can_be_provisioned() {
    let datasource = read("config/grafana/provisioning/datasources/prometheus.yml");
    let uid = yaml(&datasource)["datasources"][0]["uid"].as_str().unwrap().to_owned();
    let mut uids = BTreeSet::new();
    for (file, dashboard) in dashboards() {
        assert!(uids.insert(dashboard["uid"].as_str().unwrap().to_owned()), "{file}: uid taken");
        let mut ids = BTreeSet::new();
        for panel in array(&dashboard["panels"]) {
            let title = panel["title"].as_str().unwrap();
            assert!(ids.insert(panel["id"].as_u64().unwrap()), "{file}: {title}: id taken");
            assert!(!array(&panel["targets"]).is_empty(), "{file}: {title} has no query");
            for source in array(&panel["targets"]).iter().chain([panel]) {
                assert_eq!(source["datasource"]["uid"], *uid, "{file}: {title}");
            }
        }
    }
    assert_eq!(uids.len(), 4);
}
