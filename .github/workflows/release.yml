name: Release
on:
  push: {tags: ["v*"]}
permissions: {contents: write, id-token: write}
jobs:
  audit:
    uses: ./.github/workflows/audit.yml
  checks:
    uses: ./.github/workflows/checks.yml
  release:
    needs: [audit, checks]
    runs-on: ubuntu-latest
    timeout-minutes: 300
    # The tests need Debian's packages, and the right to create namespaces.
    container: {image: "rust:1.100-bookworm", options: --privileged --init --volume /var/lib/containers}
    env: {GIT_CONFIG_COUNT: 1, GIT_CONFIG_KEY_0: safe.directory, GIT_CONFIG_VALUE_0: "*", BUILDAH_ISOLATION: chroot}
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      - uses: actions/setup-node@v6
        with: {node-version: 26}
      - uses: mamba-org/setup-micromamba@v2
        with: {init-shell: none}
      - run: make release-tools dist test-dist
      - run: make containers-test BINARY="$PWD/target/dist/release/aegis"
      - run: make publish
        env:
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.ref_name }}
          IMAGE: ${{ vars.IMAGE }}
          REGISTRY_USER: ${{ vars.REGISTRY_USER }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
