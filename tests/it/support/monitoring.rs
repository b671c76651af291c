//! Reads the files for Prometheus and Grafana.

use std::fs;

use saphyr::{LoadableYamlNode, Yaml};
use serde_json::Value;

use crate::support::files::{project, read};

/// Parses a YAML file with a single document.
pub fn yaml(text: &str) -> Yaml<'_> {
    let mut documents = Yaml::load_from_str(text).expect("YAML that parses");
    assert_eq!(documents.len(), 1);
    documents.remove(0)
}

/// Returns the items of a list.
pub fn items<'y, 'i>(yaml: &'y Yaml<'i>) -> &'y [Yaml<'i>] {
    yaml.as_sequence().map(Vec::as_slice).unwrap_or_else(|| panic!("not a list: {yaml:?}"))
}

/// The query of a panel, and its location.
#[derive(Debug)]
pub struct PanelQuery {
    pub place: String,
    pub expr: String,
}

/// The dashboards, by file name.
pub fn dashboards() -> Vec<(String, Value)> {
    let folder = project("config/grafana/dashboards");
    let mut found: Vec<_> = fs::read_dir(&folder)
        .expect("the dashboards' folder")
        .map(|entry| entry.expect("a readable folder").file_name().into_string().unwrap())
        .map(|name| {
            let text = read(&format!("config/grafana/dashboards/{name}"));
            let dashboard = serde_json::from_str(&text).unwrap_or_else(|error| panic!("{name}: {error}"));
            (name, dashboard)
        })
        .collect();
    found.sort_by(|(a, _), (b, _)| a.cmp(b));
    found
}

pub fn array(value: &Value) -> &[Value] {
    value.as_array().unwrap_or_else(|| panic!("not a list: {value}"))
}

/// Returns every query of every panel.
pub fn panel_queries() -> Vec<PanelQuery> {
    dashboards()
        .iter()
        .flat_map(|(file, dashboard)| {
            array(&dashboard["panels"]).iter().flat_map(move |panel| {
                array(&panel["targets"]).iter().map(move |target| PanelQuery {
                    place: format!("{file}: {}", panel["title"].as_str().unwrap()),
                    expr: target["expr"].as_str().unwrap().to_owned(),
                })
            })
        })
        .collect()
}
