"""Lints the Helm chart, and checks what it renders. `run` tests it on a real Kubernetes."""

import importlib
import json
import re
import subprocess
from pathlib import Path
from typing import Any

yaml: Any = importlib.import_module("yaml")
CONFIG = Path("config")
ALL = ["--values", "tests/kubernetes/all-options.yaml", "--set", "monitoring.prometheus=true,backup.browse=true"]


def helm(command: str, *options: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(["helm", command, "config/helm", *options], capture_output=True, text=True)


def rendered(*options: str) -> dict[str, Any]:
    linted, made = helm("lint", "--strict", *options), helm("template", "--name-template", "aegis", *options)
    assert not linted.returncode and not made.returncode, linted.stdout + made.stderr
    return {f"{it['kind']}/{it['metadata']['name']}": it for it in yaml.safe_load_all(made.stdout) if it}


def settings(objects: dict[str, Any]) -> dict[str, str]:
    [node] = objects["StatefulSet/aegis"]["spec"]["template"]["spec"]["containers"]
    return {it["name"]: it["value"] for it in node["env"]}


def value_paths(schema: dict[str, Any]) -> set[tuple[str, ...]]:
    members = schema.get("properties", {}).items()
    return {(), *((name, *path) for name, member in members for path in value_paths(member))}


plain, full = rendered("--set", "image=aegis:1"), rendered(*ALL)
assert set(plain) == {"StatefulSet/aegis", "PodDisruptionBudget/aegis", "Service/aegis", "Service/aegis-nodes"}
assert [it["StatefulSet/aegis"]["spec"]["replicas"] for it in (plain, full)] == [3, 4]
assert settings(rendered("--set", "image=aegis:1,settings.api=null")) == {"AEGIS__API__OPEN_READS": "false"}
assert settings(full)["AEGIS__API__TRUSTED_PROXIES"] == "10.244.0.0/16,10.245.0.0/16"
assert not [name for name in full if name.startswith("Secret/")]
assert "secret" not in json.dumps(full["StatefulSet/aegis"])

for rule, file in (("alerts", "alerts.yml"), ("mirror-alerts", "mirror_alerts.yml")):
    expected = yaml.safe_load((CONFIG / "prometheus" / file).read_text())
    assert full[f"PrometheusRule/aegis-{rule}"]["spec"] == expected
dashboards = {name: json.loads(text) for name, text in full["ConfigMap/aegis-dashboards"]["data"].items()}
assert dashboards == {it.name: json.loads(it.read_text()) for it in CONFIG.glob("grafana/dashboards/*.json")}

known = value_paths(json.loads((CONFIG / "helm/values.schema.json").read_text()))
releases = list(Path("tests/data/released").glob("*/helm-values.yaml"))
assert releases
for values in releases:
    gone = value_paths(json.loads(values.with_suffix(".schema.json").read_text())) - known
    assert not gone, (values, gone)
    assert rendered("--values", str(values), "--set", "image=aegis:1") == plain, values

chart = yaml.safe_load((CONFIG / "helm/Chart.yaml").read_text())
assert re.findall('(?m)^version = "(.*)"', Path("Cargo.toml").read_text()) == [chart["appVersion"]]
for wrong, reason in (("image=", "Dockerfile"), ("comittee=true", "comittee"), ("relay.agent=", "agent")):
    assert reason in helm("template", *ALL, "--set", wrong).stderr, wrong
print("The chart renders as it should.")
