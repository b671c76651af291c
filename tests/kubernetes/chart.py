"""Lints the Helm chart, and checks what it renders. `run` tests it on a real Kubernetes."""

import importlib
import json
import re
import subprocess
import tempfile
import tomllib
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
    assert full[f"PrometheusRule/aegis-{rule}"]["spec"] == expected, "run `make chart-files`"
dashboards = {name: json.loads(text) for name, text in full["ConfigMap/aegis-dashboards"]["data"].items()}
assert dashboards == {it.name: json.loads(it.read_text()) for it in CONFIG.glob("grafana/dashboards/*.json")}

for name, item in rendered(*ALL, "--namespace", "vote", "--set", "priorityClassName=high").items():
    assert item["metadata"]["namespace"] == "vote" and "helm.sh/chart" in item["metadata"]["labels"], name
    owner = item.get("spec", {}).get("jobTemplate", item)
    pod = owner.get("spec", {}).get("template", owner)
    if "containers" in pod.get("spec", {}):
        assert pod["metadata"]["labels"]["team"] == pod["metadata"]["annotations"]["team"] == "votes", name
        assert (pod["spec"]["priorityClassName"], pod["spec"]["serviceAccountName"]) == ("high", "votes"), name
        containers = pod["spec"]["containers"] + pod["spec"].get("initContainers", [])
        assert all("limits" in it["resources"] for it in containers), name

with tempfile.TemporaryDirectory() as parent:
    helm("package", "--destination", f"{parent}/charts").check_returncode()
    Path(parent, "Chart.yaml").write_text(
        "{apiVersion: v2, name: parent, version: 1.0.0,"
        " dependencies: [{name: aegis, version: '*', alias: ledger, condition: ledger.enabled}]}")
    own = "ledger.enabled=true,ledger.image=aegis:1,ledger.fullnameOverride=aegis,global.team=votes"
    nested = subprocess.check_output(["helm", "template", "shop", parent, "--set", own], text=True)
    assert list(yaml.safe_load_all(nested)) == list(plain.values())

schema = json.loads((CONFIG / "helm/values.schema.json").read_text())
example = tomllib.loads((CONFIG / "aegis.example.toml").read_text().replace("# level_max =", "level_max ="))
for section in set(example) - {"node"}:
    allowed = schema["properties"]["settings"]["properties"][section]["propertyNames"]["enum"]
    assert set(allowed) == set(example[section]), section
assert "cache_mb" in helm("template", *ALL, "--set", "settings.storage.cache_mb=64").stderr

known = value_paths(schema)
further = ["settings.storage.cache_mib", "settings.api.open_reads", "podLabels.team", "podSecurityContext.fsGroup"]
for path in [".".join(it) for it in known if it] + further:
    made = helm("template", *ALL, "--set", f"{path}=null")
    assert not re.search('"null"|<nil>|<no value>|%!|:null', made.stdout), path
    name = path.split(".")[-1]
    is_named = re.search(f"(required|missing property|set `).*{name}|{path}.* is required", made.stderr)
    assert not made.returncode or is_named, (path, made.stderr)
assert settings(rendered("--set", "image=aegis:1,settings.api.open_reads=null")) == settings(plain)
unset = rendered("--set", "image=aegis:1,podSecurityContext=null")["StatefulSet/aegis"]
assert "runAsUser" not in unset["spec"]["template"]["spec"]["securityContext"]
assert not [it for it in (CONFIG / "helm").rglob("*") if it.is_symlink()], "a copy of the chart would lack these"

released = Path("tests/data/released/b478a41/helm-values.yaml")
gone = value_paths(json.loads(released.with_suffix(".schema.json").read_text())) - known
assert not gone, gone
assert rendered("--values", str(released), "--set", "image=aegis:1") == rendered("--set", "image=aegis:1")
for value, pods, options in (("null", 3, "--nodes 3 --witnesses 0"), ("false", 3, "--nodes 3 --no-committee"),
                             ("true", 4, "--nodes 3 --witnesses 1")):
    chosen = ("--set", f"image=aegis:1,committee={value}")
    assert rendered(*chosen)["StatefulSet/aegis"]["spec"]["replicas"] == pods, value
    notes = helm("install", "--name-template=aegis", "--dry-run=client", *chosen).stdout
    assert f"aegis init --dir cluster {options} " in notes, value

chart = yaml.safe_load((CONFIG / "helm/Chart.yaml").read_text())
assert re.findall('(?m)^version = "(.*)"', Path("Cargo.toml").read_text()) == [chart["appVersion"]]
for wrong, reason in (("image=", "Dockerfile"), ("comittee=true", "comittee"), ("relay.agent=", "agent")):
    assert reason in helm("template", *ALL, "--set", wrong).stderr, wrong
following = rendered(*ALL, "--set", "backup.follow=true")
follower = following["Deployment/aegis-backup"]["spec"]
assert follower["template"]["spec"]["containers"][0]["command"][:3] == ["aegis", "snapshot", "follow"]
assert follower["selector"]["matchLabels"].items() <= follower["template"]["metadata"]["labels"].items()
assert "CronJob/aegis-backup" in full and "CronJob/aegis-backup" not in following

print("The chart renders as it should.")
