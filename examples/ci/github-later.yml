# GitHub Actions: asks for an approval when a tag is pushed, and deploys in a later run, so that no runner has to wait.
#
# After two of three people have approved, start this workflow for the same tag, by hand or through GitHub's API, with the
# number of the run that asked. It needs the same files, secrets and variables as github.yml. The ticket is useless without
# the deployer's key.
name: deploy-later
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
    inputs:
      run:
        description: The number of the run that asked, which is the end of its address
        required: true
permissions:
  actions: read
  contents: read
env:
  AEGIS_AGENT: deployer
  AEGIS_CA_FILE: ca.pem
  AEGIS_ENDPOINT: ${{ vars.AEGIS_ENDPOINT }}
jobs:
  ask:
    if: github.event_name == 'push'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - name: Install aegis
        env:
          TARBALL_URL: ${{ vars.TARBALL_URL }}
          TARBALL_SHA256: ${{ vars.TARBALL_SHA256 }}
        run: |
          cd "$RUNNER_TEMP"
          curl --fail --silent --show-error --location --output aegis.tar.gz "$TARBALL_URL"
          echo "$TARBALL_SHA256  aegis.tar.gz" | sha256sum --check
          mkdir aegis && tar --extract --file aegis.tar.gz --strip-components 1 --directory aegis
          echo "$RUNNER_TEMP/aegis" >>"$GITHUB_PATH"
      - name: Ask for the approval
        env:
          DEPLOYER_KEY: ${{ secrets.DEPLOYER_KEY }}
          DEPLOY_TOKEN: ${{ secrets.DEPLOY_TOKEN }}
        run: |
          export AEGIS_KEY_FILE="$RUNNER_TEMP/deployer.pem"
          (umask 077 && printf '%s\n' "$DEPLOYER_KEY" >"$AEGIS_KEY_FILE")
          # Both jobs write their commit to this file, so the approval is valid for no other commit.
          echo "$GITHUB_SHA" >commit.txt
          aegis gate --detach ticket.json --any-machine --need 2 --of alice,bob,carol --within 8h \
            --genesis genesis.json --title "Deploy $GITHUB_REF_NAME" \
            --reason "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID" \
            --bind commit.txt --secret-env DEPLOY_TOKEN -- ./deploy.sh "$GITHUB_SHA"
      - uses: actions/upload-artifact@v4
        with:
          name: ticket
          path: ticket.json
          retention-days: 2
  deploy:
    if: github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - name: Install aegis
        env:
          TARBALL_URL: ${{ vars.TARBALL_URL }}
          TARBALL_SHA256: ${{ vars.TARBALL_SHA256 }}
        run: |
          cd "$RUNNER_TEMP"
          curl --fail --silent --show-error --location --output aegis.tar.gz "$TARBALL_URL"
          echo "$TARBALL_SHA256  aegis.tar.gz" | sha256sum --check
          mkdir aegis && tar --extract --file aegis.tar.gz --strip-components 1 --directory aegis
          echo "$RUNNER_TEMP/aegis" >>"$GITHUB_PATH"
      - uses: actions/download-artifact@v4
        with:
          name: ticket
          run-id: ${{ inputs.run }}
          github-token: ${{ github.token }}
      - name: Deploy what was approved
        env:
          DEPLOYER_KEY: ${{ secrets.DEPLOYER_KEY }}
          DEPLOY_TOKEN: ${{ secrets.DEPLOY_TOKEN }}
        run: |
          export AEGIS_KEY_FILE="$RUNNER_TEMP/deployer.pem"
          (umask 077 && printf '%s\n' "$DEPLOYER_KEY" >"$AEGIS_KEY_FILE")
          # GitHub does not keep the permissions of artifacts.
          chmod 600 ticket.json
          echo "$GITHUB_SHA" >commit.txt
          exec aegis gate --resume ticket.json --no-wait --genesis genesis.json
