# Two commands are enough to begin: `make run` and `make test`. `make help` lists the rest.

SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.NOTPARALLEL:
MAKEFLAGS += --no-print-directory

export PATH := $(PATH):$(or $(CARGO_HOME),$(HOME)/.cargo)/bin
METADATA := cargo metadata --no-deps --format-version 1
export CARGO_TARGET_DIR := $(or $(shell PATH="$(PATH)" $(METADATA) 2>/dev/null | grep -oP '"target_directory":"\K[^"]*'),$(CURDIR)/target)
TOOLS := $(CARGO_TARGET_DIR)/tools
PATH := $(PATH):$(TOOLS)/bin

# The fetched RocksDB of development builds is slower than our own.
OPTIMISED := ROCKSDB_LIB_DIR=$$(scripts/rocksdb); export ROCKSDB_LIB_DIR;
SIMULATION := --bin aegis-guest --bin aegis-simulate
# `cargo clippy` sets this variable. With it, rustdoc reuses the crates that clippy has checked.
AS_CLIPPY := RUSTC_WORKSPACE_WRAPPER="$$(rustc --print sysroot)/bin/clippy-driver" CLIPPY_ARGS=
AEGIS := $(CARGO_TARGET_DIR)/debug/aegis
RELEASE := $(CARGO_TARGET_DIR)/release/aegis
SHIPPED := $(CARGO_TARGET_DIR)/dist/release/aegis
PYTHON_SCRIPTS := scripts/manual benches/compare/run benches/interfaces/run
PYTHON := benches/*.py benches/interfaces/*.py tests/*.py tests/it/*/*.py tests/clients/*.py tests/kubernetes/*.py tests/proof/*.py tests/fuzz/*.py examples/*.py clients/python/*/*.py
JAVASCRIPT := clients/js/*.js src/extensions/web/scripts tests/clients examples benches/interfaces
SCRIPTS := $(filter-out %.jq,$(wildcard .ci/* scripts/* examples/*.sh tests/it/*/*.sh)) tests/data/released/make tests/{containers,kubernetes}/{up,run}
# These scripts are older than the use of shellcheck, and do not pass it. Do not add to the list.
UNCHECKED_SCRIPTS := scripts/dist examples/vote.sh tests/it/operations/guide.sh tests/it/support/own-root.sh
# Only the command line chooses tests, never the environment.
CRATE :=
T :=
# With the root package, the libraries have the same features as in the workspace, and are not compiled again.
TARGETS_OF_CRATE = --package aegis $(or $(shell PATH="$(PATH)" $(METADATA) | jq -r --arg crate "$(CRATE)" -f scripts/test-targets.jq),\
    $(error There is no crate `$(CRATE)` with tests))
# Lists the tools that the tests in these folders name with `needs!`.
tools = $$(grep -rhzoP --include='*.rs' 'needs!\(\s*\K"[^)]*' $(1) | tr '\0",' ' ' | xargs -n1 | sort -u)
# With CI=true, a test that lacks a tool fails. Otherwise it is skipped.
install-tools = scripts/deps cargo-nextest && { scripts/deps $(call tools,$(1)) || [ "$${CI:-}" != true ]; }
# nextest runs no doctests, and takes a skipped test for one that has passed.
define run-tests
$(if $(CRATE)$(T),,cargo test --doc --quiet;) \
cargo nextest run --profile $(1) $(if $(CRATE),$(TARGETS_OF_CRATE)) $(T); \
sed -n 's/.*SKIPPED /SKIPPED /p' target/nextest/$(1)/junit.xml
endef
# The ports of the four demo nodes, for clients, other nodes and events.
PORTS := 8003 8004 8006 8013 8014 8016 8023 8024 8026 8033 8034 8036

##@ Begin
.PHONY: run
run: ports steps build ## Build, start four nodes in ./data and certify 16 votes; stop with Ctrl-C
	@exec "$(AEGIS)" demo --data ./data

.PHONY: test
test: deps ## Test the crates and a plain cluster, or only CRATE=ledger, or only names that contain T=deadline
	@$(call run-tests,$(if $(CRATE)$(T),all,default))

.PHONY: install
install: build-deps ## Build the optimised binary, and install it as `aegis` in ~/.cargo/bin
	$(OPTIMISED) cargo install --locked --features jemalloc --path .

.PHONY: clean-data
clean-data: ## Remove ./data, so that `make run` starts over
	@for lock in data/node-*/store/lock; do \
	    [ ! -e "$$lock" ] || flock --nonblock "$$lock" true || \
	        { echo "A node is still using $${lock%/store/lock}. Stop it first." >&2; exit 1; }; \
	done
	rm -rf ./data

##@ Test
.PHONY: test-all
test-all: all-deps ## Run all tests, also those that need root or a browser
	@$(call run-tests,all)

.PHONY: frameworks-test
frameworks-test: build ## Run the recipes for OpenAI Agents, pydantic-ai and LangGraph in the real frameworks
	@scripts/deps python3-venv node_modules
	python3 -m venv "$(TOOLS)/frameworks"
	"$(TOOLS)/frameworks/bin/pip" install --quiet --requirement tests/frameworks/requirements.txt
	PYTHONPATH="$(CURDIR)/clients/python:$(CURDIR)/examples/frameworks" "$(TOOLS)/frameworks/bin/python" -B tests/frameworks/run.py "$(AEGIS)"

.PHONY: proof
proof: deps prove ## Prove that a closing has one certified result, and replay simulations through the proof
	cargo nextest run --profile all the_proof_allows the_replay_detects two_runs_really_test

.PHONY: prove
prove:
	@scripts/deps python3-venv
	python3 -m venv "$(TOOLS)/proof"
	"$(TOOLS)/proof/bin/pip" install --quiet --disable-pip-version-check --requirement tests/proof/requirements.txt
	"$(TOOLS)/proof/bin/python" -B tests/proof/prove.py

.PHONY: fuzz
fuzz: build-deps ## Fuzz each parser for MINUTES (default 10), or only TARGET
	@scripts/tool "$(TOOLS)" cargo-fuzz
	@scripts/fuzz $(or $(MINUTES),10) $(TARGET)

.PHONY: coverage
coverage: deps ## Measure the coverage of the core; needs llvm-cov and llvm-profdata of the LLVM in `rustc -vV`
	@scripts/coverage

.PHONY: audit
audit: ## Check the libraries for known vulnerabilities, and that they come from crates.io
	@scripts/tool "$(TOOLS)" cargo-deny
	cargo deny --locked check --config config/packages/deny.toml advisories sources

.PHONY: drill
drill: build-deps ## Show on test clusters how a dishonest minority fails, and how dishonest agents are detected
	cargo test --test it -- drill:: --nocapture --test-threads 1

.PHONY: upgrade-test
upgrade-test: all-deps ## Upgrade a cluster from the version FROM=<commit> under load, downgrade it, and upgrade it again
	@[ -n "$(FROM)" ] || { echo 'usage: make upgrade-test FROM=<commit>' >&2; exit 2; }
	AEGIS_OLDER_BINARY=$$(scripts/older-binary "$(FROM)"); export AEGIS_OLDER_BINARY; \
	cargo nextest run --profile all --test it --run-ignored all \
	    upgrade:: erasures:: backups::freshness:: enrolment::released_versions board_elections:: standing::

##@ Develop
.PHONY: build
build: build-deps ## Build the binary, mostly without optimisation
	cargo build --bin aegis

.PHONY: release
release: build-deps ## Build the optimised binary that the benchmarks measure
	$(OPTIMISED) cargo build --release --features jemalloc --bin aegis --bin aegis-load

.PHONY: test-release
test-release: release ## Run all tests, and start the optimised binary in them
	AEGIS_TEST_BINARY="$(RELEASE)" $(MAKE) test-all

.PHONY: fmt
fmt: ## Format the code
	cargo fmt --all

.PHONY: types
types: ## Write clients/js/types from the JavaScript client
	@scripts/deps node_modules
	tests/clients/node_modules/typescript-7/bin/tsc --project clients/js

.PHONY: reference
reference: build-deps ## Write the reference of commands, events, errors and levels in docs
	cargo test --lib -- --ignored write_the_reference

.PHONY: histories
histories: deps ## Record logs of the newest level from the ledger's tests, for the release FOR=<version>
	@[ -n "$(FOR)" ] || { echo 'usage: make histories FOR=<version>' >&2; exit 2; }
	export AEGIS_RECORDED_LOGS=$$(mktemp -d) AEGIS_HISTORIES="$(CURDIR)/tests/data/histories/$(FOR).postcard.zst"; \
	trap 'rm -r "$$AEGIS_RECORDED_LOGS"' EXIT; \
	cargo test --test ledger; \
	cargo test --test ledger -- --ignored --nocapture write_the_histories

.PHONY: bundles
bundles: ## Write src/extensions/web/bundles from the scripts of the pages and the JavaScript client
	@scripts/deps node_modules
	rm -rf src/extensions/web/bundles
	scripts/bundles src/extensions/web/bundles

.PHONY: chart-files
chart-files: ## Copy the alerts and dashboards into the Helm chart
	rm -r config/helm/files/*
	cp -R config/prometheus/{,mirror_}alerts.yml config/grafana/dashboards config/helm/files

.PHONY: picture
picture: build all-deps ## Take the README's picture of /cluster from the nodes of `make run`
	node tests/clients/pages/picture.mjs "$(AEGIS)" docs/pictures/cluster.png

.PHONY: lint
lint: check lint-scripts chart-check workflow-check ## Run all linters; changes no file

.PHONY: check
check: build-deps ## Check the formatting, and run clippy
	cargo fmt --all --check
	CARGO_BUILD_WARNINGS=deny cargo clippy --all-targets

.PHONY: lint-scripts
lint-scripts: ## Lint Python, JavaScript and shell scripts, and check their types
	@scripts/deps flake8 mypy shellcheck python3-cryptography node_modules
	flake8 --max-line-length 115 $(PYTHON) $(PYTHON_SCRIPTS) examples/frameworks tests/frameworks
	for script in $(PYTHON_SCRIPTS); do /usr/bin/mypy --strict --no-warn-return-any --ignore-missing-imports $(PYTHON) $$script; done
	tests/clients/node_modules/.bin/eslint --config tests/clients/eslint.config.mjs $(JAVASCRIPT)
	tests/clients/node_modules/typescript-7/bin/tsc --project clients/js --noEmit
	tests/clients/node_modules/typescript-7/bin/tsc --project src/extensions/web
	shellcheck $(filter-out $(UNCHECKED_SCRIPTS) $(PYTHON_SCRIPTS),$(SCRIPTS))

.PHONY: chart-check
chart-check: ## Lint the Helm chart, and check what it renders
	@scripts/deps python3-yaml
	@scripts/tool "$(TOOLS)" helm
	/usr/bin/python3 -B tests/kubernetes/chart.py

.PHONY: workflow-check
workflow-check: ## Lint the workflows in .github
	@scripts/tool "$(TOOLS)" actionlint
	actionlint .github/workflows/*.yml

.PHONY: docs
docs: build-deps ## Check the Rust documentation, with warnings as errors
	$(AS_CLIPPY) RUSTDOC="$(CURDIR)/scripts/rustdoc" CARGO_BUILD_WARNINGS=deny cargo doc --no-deps

.PHONY: bench
bench: build-deps ## Run the benchmarks
	$(OPTIMISED) cargo bench --features jemalloc --bench '*'

.PHONY: bench-detection
bench-detection: build-deps ## Measure how well dishonest voters are found among those of the U.S. House
	cargo test --bench detection

.PHONY: bench-committee
bench-committee: release ## Measure certified decisions with four local nodes
	@benches/compare/run decisions --committee --etcd "" --binary "$(RELEASE)"

.PHONY: simulate
simulate: build-deps ## Run a whole cluster in virtual time with the faults of SEED (default 1), and print the trace
	@cargo build $(SIMULATION)
	@"$(CARGO_TARGET_DIR)/debug/aegis-simulate" $(if $(LIAR),--liar) $(or $(SEED),1)

.PHONY: soak
soak model-check: export CARGO_PROFILE_RELEASE_DEBUG_ASSERTIONS := true
soak: deps ## Simulate 2000 committees and 1000 whole clusters, or SEEDS of each; the clusters begin at SEED
	AEGIS_SIM_SEEDS=$(or $(SEEDS),2000) cargo test --release -p aegis-sim --test sim -- soak
	AEGIS_SIM_SEEDS=$(or $(SEEDS),1000) cargo test --lib -- both_verifiers_agree
	AEGIS_SIM_SEEDS=$(or $(SEEDS),100) cargo test --test ledger -- only_certified_sums
	$(OPTIMISED) cargo build --release $(SIMULATION)
	"$(CARGO_TARGET_DIR)/release/aegis-simulate" $(if $(LIAR),--liar) $(or $(SEED),1) --seeds $(or $(SEEDS),1000)

.PHONY: life
life: release ## As root, run a cluster with all features and faults for MINUTES (default 60); SEED repeats a run
	@scripts/deps faketime iptables kill node_modules ssh xz
	older=$$(scripts/older-binary b478a41); AEGIS_OLDER_BINARY=$$older AEGIS_TEST_BINARY="$(RELEASE)" \
	    AEGIS_LIFE_MINUTES=$(or $(MINUTES),60) AEGIS_LIFE_SEED=$(or $(SEED),$$RANDOM) \
	    cargo test --test it -- life:: --nocapture

.PHONY: count-beside
count-beside: build-deps ## Count random elections with Aegis and with public libraries from PyPI
	@scripts/count-beside

.PHONY: forecast-check
forecast-check: build-deps ## Score the forecasts on the votes of Compound, Aave and Lido in the folder DATA
	AEGIS_VOTES="$(abspath $(DATA))" cargo test --lib -- --ignored --nocapture real_votes

.PHONY: replay-trace
replay-trace: build-deps ## Replay TRACE, a concurrent trace of josephg/editing-traces, on several replicas of a draft
	AEGIS_TRACE="$(abspath $(TRACE))" cargo test --lib -- --ignored tests::trace::

.PHONY: model-check
model-check: build-deps ## Search the states of the committee's protocol for errors; takes long
	cargo test --release -p aegis-pbft --lib -- --ignored --nocapture model

##@ Prepare
.PHONY: deps
deps: build-deps ## Install what `cargo build` and `cargo nextest run` need; without root, name the missing packages
	@$(call install-tools,--exclude=extended.rs src storage tests/it/cluster tests/it/project)

.PHONY: all-deps
all-deps: build-deps ## Install the tools of all tests in the same way
	@$(call install-tools,src storage tests/it)

.PHONY: build-deps
build-deps:
	@scripts/deps rust c++ libclang
	@scripts/configure-rocksdb

.PHONY: steps
steps:
	@scripts/steps

.PHONY: ports
ports:
	@scripts/ports $(PORTS)

.PHONY: help
help: ## Show this list
	@awk 'BEGIN { FS = ":.*## " } /^##@/ { printf "\n%s\n", substr($$0, 5) } \
	    /^[a-z-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

include config/packages/ship.mk
