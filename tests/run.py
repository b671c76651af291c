#!/usr/bin/python3 -B
"""Builds and runs tests for `make test`, and prints where their time goes."""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import suite

IS_CI = os.environ.get("CI") == "true"
CARGO_TEST = ["scripts/cargo", "test", "--no-default-features"]
TESTKIT = Path("src/testing/testkit")
# `make test` and `cargo test` leave out this target of the root package, and tests ignored for this reason.
REST_TARGET = "rest"
REST_REASON = "`make test-rest` runs it"
# Without this variable, the harness of stable Rust reports neither times nor the reasons why tests are ignored.
HARNESS_ENV = os.environ | {"RUSTC_BOOTSTRAP": "1"}


@dataclass(frozen=True)
class Binary:
    crate: str
    kind: str
    path: str
    folder: Path
    tests: frozenset[str]
    rest: frozenset[str]

    def only(self, tests: set[str]) -> "Binary":
        return replace(self, tests=self.tests & tests)


@dataclass(frozen=True)
class Result:
    binary: Binary
    passed: bool
    seconds: float
    output: str


def output_of(*command: str, env: dict[str, str] | None = None) -> str:
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, env=env)
    if done.returncode:
        sys.exit(done.returncode)
    return done.stdout


def short_name(package: Any) -> str:
    return package["name"].removeprefix("aegis-")


def packages(crate: str) -> list[Any]:
    """Returns the package with this name or folder, or all packages."""
    members = json.loads(output_of("cargo", "metadata", "--format-version=1", "--no-deps"))["packages"]
    if not crate:
        return members
    names = {Path(it["manifest_path"]).parent.name: it for it in members} | {short_name(it): it for it in members}
    if found := names.get(Path(crate).name.removeprefix("aegis-")):
        return [found]
    sys.exit(f"There is no crate `{crate}`. The crates are: {', '.join(sorted(map(short_name, members)))}.")


def selecting(package: Any) -> list[str]:
    # With the root package, the libraries have the same features as in the workspace, and are not compiled again.
    return ["--package=aegis", f"--package={package['name']}"]


def listed(crate: str, built: Any) -> Binary:
    path, target = built["executable"], built["target"]
    lines = output_of(path, "--list", "-Zunstable-options", "--format=json", env=HARNESS_ENV).splitlines()
    found = {f"{crate}::{it['name']}": it for it in map(json.loads, lines) if it["type"] == "test"}
    marked = frozenset(name for name, it in found.items() if it["ignore_message"] == REST_REASON)
    tests = marked | {name for name, it in found.items() if not it["ignore"]}
    kind = "integration" if target["kind"] == ["test"] else "unit"
    rest = tests if target["name"] == REST_TARGET else marked
    return Binary(crate, kind, path, Path(built["manifest_path"]).parent, tests, rest)


def build(chosen: list[Any], has_rest: bool, is_incremental: bool) -> list[Binary]:
    # Cargo builds a target with `test = false` only if it is named, and then only the named ones.
    builds = [["--workspace"], ["--workspace", f"--test={REST_TARGET}"]][:1 + has_rest]
    if len(chosen) == 1:
        targets = [it for it in chosen[0]["targets"] if it["test"] or has_rest and it["name"] == REST_TARGET]
        if not targets:
            return []
        options = selecting(chosen[0])
        options += ["--lib" if it["kind"] == ["lib"] else f"--{it['kind'][0]}={it['name']}" for it in targets]
        if is_incremental:
            options.append(f"--config=profile.dev.package.{chosen[0]['name']}.incremental=true")
        builds = [options]
    crates = {it["id"]: short_name(it) for it in chosen}
    binaries = []
    for options in builds:
        messages = output_of(*CARGO_TEST, *options, "--no-run", "--message-format=json-render-diagnostics")
        for built in map(json.loads, messages.splitlines()):
            if built.get("executable") and built["profile"]["test"]:
                binaries.append(listed(crates[built["package_id"]], built))
    # Fast tests come first.
    return sorted(binaries, key=lambda it: (it.crate == "aegis", it.kind != "unit", it.crate))


def matching(tests: set[str], patterns: str) -> set[str]:
    words = patterns.split()
    return {test for test in tests if any(f"::{word}" in f"::{test}" for word in words)}


def check_patterns(tests: set[str]) -> None:
    for pattern in " ".join([suite.COMPUTING, suite.LONG, *suite.TOOLS.values()]).split():
        if not matching(tests, pattern):
            sys.exit(f"tests/suite.py names `{pattern}`, but there is no such test.")


def needed_by_sources(folders: list[Path]) -> set[str]:
    """Returns the tools that the testkit and the Rust files in these folders name with `needs!`."""
    sources = "".join(file.read_text() for folder in {TESTKIT, *folders} for file in folder.rglob("*.rs"))
    return {tool for named in re.findall(r'needs!\(("[^)]*)', sources) for tool in re.findall('"(.+?)"', named)}


def lacking_tools(tests: set[str], needed: set[str]) -> tuple[set[str], str]:
    """Installs the tools of these tests if it can. Returns the tests to leave out, and the remedy."""
    users: dict[str, set[str]] = {tool: set() for tool in needed}
    users |= {tool: found for tool, patterns in suite.TOOLS.items() if (found := matching(tests, patterns))}
    checked = subprocess.run(["scripts/deps", "python3", *users], stdout=subprocess.PIPE, text=True)
    missing = checked.stdout.partition("\n")[0].split()[1:]
    if checked.returncode and (IS_CI or not missing):
        sys.exit(checked.stdout)
    return {test for tool in missing for test in users[tool]}, checked.stdout


def folder_for_simulations() -> str:
    """Returns a folder in memory if it has space and extended attributes, which need Linux 6.6."""
    try:
        with tempfile.NamedTemporaryFile(dir="/dev/shm") as file:
            os.setxattr(file.name, "user.probe", b"")
    except OSError:
        return tempfile.gettempdir()
    return "/dev/shm" if shutil.disk_usage("/dev/shm").free > 2 << 30 else tempfile.gettempdir()


class Runner:
    def __init__(self) -> None:
        self.results: list[Result] = []
        self.is_stopped = False

    def run_all(self, binaries: list[Binary], niceness: int) -> None:
        for binary in binaries:
            if binary.tests and not self.is_stopped:
                self.run(binary, niceness)

    def run(self, binary: Binary, niceness: int) -> None:
        env = dict(HARNESS_ENV)
        if binary.crate == "simulation":
            env.setdefault("TMPDIR", folder_for_simulations())
        command = ["nice", f"-n{niceness}", binary.path, "-Zunstable-options", "--report-time"]
        command += ["--include-ignored", "--exact"]
        command += [test.partition("::")[2] for test in binary.tests]
        began, lines = time.monotonic(), []
        with subprocess.Popen(
            command, cwd=binary.folder, env=env, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True, errors="replace",
        ) as process:
            assert process.stdout
            for line in process.stdout:
                lines.append(re.sub(r"^test (?!result:)", f"test {binary.crate}::", line))
                print(lines[-1], end="", flush=True)
        self.results.append(Result(binary, process.returncode == 0, time.monotonic() - began, "".join(lines)))
        if process.returncode and IS_CI:
            self.is_stopped = True

    def run_beside(self, waiting: list[Binary], computing: list[Binary]) -> None:
        with ThreadPoolExecutor() as pool:
            beside = pool.submit(self.run_all, computing, 19)
            try:
                self.run_all(waiting, 0)
                beside.result()
            finally:
                self.is_stopped = True


def report(results: list[Result]) -> None:
    output = "".join(it.output for it in results)
    print("\nThe slowest tests:")
    times = re.findall(r"(?m)^test (\S+) .*<([\d.]+)s>$", output)
    for name, seconds in sorted(times, key=lambda it: -float(it[1]))[:30]:
        print(f"{float(seconds):7.1f} s  {name}")
    print("\nThe test binaries:")
    for it in results:
        print(f"{it.seconds:7.1f} s  {it.binary.crate}: {len(it.binary.tests)} {it.binary.kind} tests")
    print("", *re.findall(r"SKIPPED .*", output), sep="\n")
    for failed in (it for it in results if not it.passed):
        # The log is long, so it ends with the start of each failure.
        print(*re.findall(r"(?m)^---- .* ----\n(?:(?!---- ).*\n){,30}", failed.output), sep="\n")
        for name in re.findall(r"(?m)^test \w+::(\S+) .*FAILED", failed.output) or [""]:
            print(f"FAILED. To repeat: make test CRATE={failed.binary.crate} T={name}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=["core", "rest", "long", "all", "tools"],
                        help="`tools` lists what all tests need")
    parser.add_argument("--crate", default="")
    parser.add_argument("--names", default="", help="run the tests whose names contain one of these words")
    args = parser.parse_args()

    if args.part == "tools":
        print(*sorted(needed_by_sources([Path("src"), Path("storage"), Path("tests/it")]) | set(suite.TOOLS)))
        return
    chosen = packages(args.crate)
    # Incremental code builds faster after an edit, but runs more slowly. Cargo keeps it beside the other.
    binaries = build(chosen, has_rest=args.part != "core", is_incremental=bool(args.names))
    tests = {test for binary in binaries for test in binary.tests}
    if not args.crate and args.part != "core":
        check_patterns(tests)
    rest = {test for binary in binaries for test in binary.rest}
    long = matching(rest, suite.LONG)
    tests = {"core": tests - rest, "rest": rest - long, "long": long, "all": tests}[args.part]
    tests = {test for test in tests if any(word in test for word in args.names.split() or [""])}
    folders = [Path("tests/it") if it.crate == "aegis" else it.folder for it in binaries if it.tests & tests]
    skipped, remedy = lacking_tools(tests, needed_by_sources(folders))
    tests -= skipped
    if not tests:
        sys.exit(remedy or "No test matches. Check CRATE and T.")

    if args.part in ("core", "all") and not args.names:
        for package in chosen:
            if any(target["doctest"] for target in package["targets"]):
                subprocess.run([*CARGO_TEST, *selecting(package), "--doc"], check=True)
    runner, computing, began = Runner(), matching(tests, suite.COMPUTING), time.monotonic()
    runner.run_beside([it.only(tests - computing) for it in binaries], [it.only(computing) for it in binaries])
    report(runner.results)
    print(*(f"SKIPPED {test}: a tool is missing\n" for test in sorted(skipped)), remedy, sep="", end="")
    if not all(it.passed for it in runner.results):
        sys.exit(1)
    print(f"No test has failed. They took {time.monotonic() - began:.0f} s.")


if __name__ == "__main__":
    try:
        main()
    except KeyboardInterrupt:
        sys.exit(130)
