name: Audit
on:
  schedule: [{cron: "17 4 * * 1"}]
  pull_request: {paths: [Cargo.lock, config/packages/deny.toml]}
  workflow_call:
permissions: {contents: read}
jobs:
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: make audit
