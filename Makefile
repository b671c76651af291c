# Two commands are enough to begin: `make run` and `make test`. `make help` lists the rest.

SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.NOTPARALLEL:
MAKEFLAGS += --no-print-directory

# The target directory is outside of the working copy, so that every clone finds the libraries already compiled.
export CARGO_TARGET_DIR ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/aegis/target
export RUSTC_WRAPPER ?= $(CURDIR)/scripts/rustc
export PATH := $(PATH):$(HOME)/.cargo/bin

# All builds but the release use these options, so that they share their libraries.
DEV := --workspace --no-default-features
PRODUCT := --exclude aegis-sim --exclude aegis-simulation --exclude aegis-testkit
SIMULATION := --bin aegis-guest --bin aegis-simulate
# `cargo clippy -- -D warnings` sets these variables. With them, rustdoc reuses the crates that clippy has checked.
AS_CLIPPY := RUSTC_WORKSPACE_WRAPPER="$$(rustc --print sysroot)/bin/clippy-driver" \
    CLIPPY_ARGS=-D__CLIPPY_HACKERY__warnings__CLIPPY_HACKERY__
AEGIS := $(CARGO_TARGET_DIR)/debug/aegis
RELEASE := $(CARGO_TARGET_DIR)/release/aegis
SHIPPED := $(CARGO_TARGET_DIR)/dist/release/aegis
PYTHON := benches/*.py benches/front/run tests/*.py tests/it/*/*.py tests/clients/*.py tests/kubernetes/*.py examples/*.py clients/python/*/*.py
JAVASCRIPT := clients/js/*.js src/extensions/web/scripts tests/clients examples
SCRIPTS := $(wildcard .ci/* scripts/* examples/*.sh tests/it/*/*.sh) tests/data/released/make tests/kubernetes/up tests/kubernetes/run
# These scripts are older than the use of shellcheck, and do not pass it. Do not add to the list.
UNCHECKED_SCRIPTS := scripts/dist examples/vote.sh tests/it/operations/guide.sh tests/it/support/own-root.sh
# The ports of the four demo nodes, for clients, other nodes and events.
PORTS := 8003 8004 8006 8013 8014 8016 8023 8024 8026 8033 8034 8036

##@ Begin
.PHONY: run
run: ports steps build ## Build, start four nodes in ./data and certify 16 votes; stop with Ctrl-C
	@exec "$(AEGIS)" demo --data ./data

.PHONY: test
test: deps test-deps build-tests ## Run all tests
	scripts/test $(DEV)

.PHONY: test-levels
test-levels: deps ## Run the tests of the ledger and the API at each released level
	for level in 1 2 5 6 7; do AEGIS_TEST_LEVEL=$$level cargo test $(DEV) --test it; done

.PHONY: drill
drill: deps ## Show how test clusters detect dishonest agents, and a Sybil attack
	cargo test $(DEV) --test cluster -- drill:: --nocapture --test-threads 1

.PHONY: upgrade-test
upgrade-test: deps test-deps ## Upgrade a cluster from the version FROM=<commit> under load, downgrade it, and upgrade it again
	@[ -n "$(FROM)" ] || { echo 'usage: make upgrade-test FROM=<commit>' >&2; exit 2; }
	older=$$(scripts/older-binary "$(FROM)"); AEGIS_OLDER_BINARY=$$older cargo test $(DEV) --test cluster -- \
	    upgrade:: erasures:: backups::freshness:: enrolment::released_versions

.PHONY: kubernetes-test
kubernetes-test: build ## As root, install the Helm chart on a real Kubernetes, and upgrade, damage and restore the cluster
	state=$$(mktemp -d); tests/kubernetes/up "$$state/run" "$(AEGIS)" tests/kubernetes/run; rm -r "$$state"

.PHONY: clean-data
clean-data: ## Remove ./data, so that `make run` starts over
	@for lock in data/node-*/store/lock; do \
	    [ ! -e "$$lock" ] || flock --nonblock "$$lock" true || \
	        { echo "A node is still using $${lock%/store/lock}. Stop it first." >&2; exit 1; }; \
	done
	rm -rf ./data

##@ Develop
.PHONY: build
build: deps ## Build the binary, mostly without optimisation
	cargo build $(DEV) $(PRODUCT)

.PHONY: build-tests
build-tests: deps ## Build the binary and all tests
	cargo test $(DEV) --no-run

.PHONY: release
release: deps ## Build the optimised binary that the benchmarks measure
	cargo build --release --workspace $(PRODUCT)

.PHONY: test-release
test-release: release ## Run all tests, and start the optimised binary in them
	AEGIS_TEST_BINARY="$(RELEASE)" $(MAKE) test

.PHONY: fmt
fmt: ## Format the code
	cargo fmt --all

.PHONY: types
types: test-deps ## Write clients/js/types from the JavaScript client
	tests/clients/node_modules/.bin/tsc --project clients/js

.PHONY: reference
reference: deps ## Write docs/reference/commands from the help texts
	cargo test $(DEV) --lib -- --ignored write_the_command_reference

.PHONY: bundles
bundles: test-deps ## Write src/extensions/web/bundles from the scripts of the pages and the JavaScript client
	rm -rf src/extensions/web/bundles
	scripts/bundles src/extensions/web/bundles

.PHONY: languages
languages: deps ## Check the catalogues in src/support/language/catalogues
	cargo test -p aegis-language

.PHONY: lint
lint: lint-rust lint-scripts chart-check ## Run all linters; changes no file

.PHONY: lint-rust
lint-rust: deps ## Check the formatting, and run clippy
	cargo fmt --all --check
	cargo clippy $(DEV) --all-targets -- -D warnings

.PHONY: lint-scripts
lint-scripts: test-deps ## Lint Python, JavaScript and shell scripts, and check their types
	flake8 --max-line-length 115 $(PYTHON)
	/usr/bin/mypy --strict --no-warn-return-any --ignore-missing-imports $(PYTHON)
	tests/clients/node_modules/.bin/eslint --config tests/clients/eslint.config.mjs $(JAVASCRIPT)
	tests/clients/node_modules/.bin/tsc --project clients/js --noEmit
	tests/clients/node_modules/.bin/tsc --project src/extensions/web
	shellcheck $(filter-out $(UNCHECKED_SCRIPTS),$(SCRIPTS))

.PHONY: chart-check
chart-check: test-deps ## Lint the Helm chart, and check what it renders
	PATH="$$PATH:$$(scripts/helm-folder "$(CARGO_TARGET_DIR)/helm")" /usr/bin/python3 -B tests/kubernetes/chart.py

.PHONY: docs
docs: deps ## Check the Rust documentation, with warnings as errors
	$(AS_CLIPPY) RUSTDOC="$(CURDIR)/scripts/rustdoc" RUSTDOCFLAGS="-D warnings" cargo doc $(DEV) --no-deps

.PHONY: layers
layers: deps ## Check the dependencies between crates, and on libraries
	cargo test $(DEV) --test cluster -- architecture::
	scripts/tree

.PHONY: bench
bench: deps ## Run the benchmarks
	cargo bench --workspace --bench '*'

.PHONY: bench-committee
bench-committee: release ## Measure certified decisions with four local nodes
	@benches/committee/run --binary "$(RELEASE)"

.PHONY: simulate
simulate: deps ## Run a whole cluster in virtual time with the faults of SEED (default 1), and print the trace
	@cargo build $(DEV) $(SIMULATION)
	@"$(CARGO_TARGET_DIR)/debug/aegis-simulate" $(or $(SEED),1)

.PHONY: soak
soak: deps ## Simulate 2000 committees and 1000 whole clusters, or SEEDS of each; the clusters begin at SEED
	AEGIS_SIM_SEEDS=$(or $(SEEDS),2000) cargo test --release -p aegis-sim --test it -- soak
	AEGIS_SIM_SEEDS=$(or $(SEEDS),1000) cargo test $(DEV) --lib -- both_verifiers_agree
	AEGIS_SIM_SEEDS=$(or $(SEEDS),100) cargo test $(DEV) --test it -- only_certified_sums
	cargo build --release $(DEV) $(SIMULATION)
	"$(CARGO_TARGET_DIR)/release/aegis-simulate" $(or $(SEED),1) --seeds $(or $(SEEDS),1000)

.PHONY: life
life: release test-deps ## As root, run a cluster with all features and faults for MINUTES (default 60); SEED repeats a run
	older=$$(scripts/older-binary 8fd6057); AEGIS_OLDER_BINARY=$$older AEGIS_TEST_BINARY="$(RELEASE)" \
	    AEGIS_LIFE_MINUTES=$(or $(MINUTES),60) AEGIS_LIFE_SEED=$(or $(SEED),$$RANDOM) \
	    cargo test $(DEV) --test cluster -- life:: --nocapture

.PHONY: count-beside
count-beside: deps ## Count random elections with Aegis and with public libraries from PyPI
	@scripts/count-beside

.PHONY: forecast-check
forecast-check: deps ## Score the forecasts on the votes of Compound, Aave and Lido in the folder DATA
	AEGIS_VOTES="$(abspath $(DATA))" cargo test -p aegis-advice --lib -- --ignored --nocapture real_votes

.PHONY: replay-trace
replay-trace: deps ## Replay TRACE, a concurrent trace of josephg/editing-traces, on several replicas of a draft
	AEGIS_TRACE="$(abspath $(TRACE))" cargo test -p aegis-drafts --lib -- --ignored trace

.PHONY: model-check
model-check: deps ## Search the states of the committee's protocol for errors; takes long
	cargo test --release -p aegis-pbft --lib -- --ignored --nocapture model

##@ Ship
.PHONY: dist
dist: dist-binary ## Create the release tarball and the client packages in ./dist
	scripts/dist "$(SHIPPED)"
	scripts/dist-clients

.PHONY: dist-binary
dist-binary: deps test-deps ## Build the binary that `make dist` ships; takes twice as long as `make release`
	scripts/dist-binary

.PHONY: test-dist
test-dist: ## Test the binary that `make dist` has built
	@[ -x "$(SHIPPED)" ] || { echo 'There is no binary to test. Run `make dist` first.' >&2; exit 1; }
	AEGIS_TEST_BINARY="$(SHIPPED)" cargo test $(DEV) --test cluster

##@ Prepare
.PHONY: deps
deps: ## As root, install what a build needs, otherwise print the command; compile RocksDB
	@scripts/deps build
	@scripts/rocksdb

.PHONY: test-deps
test-deps: ## As root, install what the tests need, otherwise print the command
	@scripts/deps test

.PHONY: steps
steps:
	@scripts/steps

.PHONY: ports
ports:
	@scripts/ports $(PORTS)

.PHONY: help
help: ## Show this list
	@awk 'BEGIN { FS = ":.*## " } /^##@/ { printf "\n%s\n", substr($$0, 5) } \
	    /^[a-z-]+:.*## / { printf "  make %-16s %s\n", $$1, $$2 }' $(firstword $(MAKEFILE_LIST))
