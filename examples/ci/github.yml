# GitHub Actions: a job that deploys after two of three people have approved it.
#
# The repository needs the cluster's genesis.json and ca.pem, from somebody you trust.
# Secrets: DEPLOYER_KEY (the agent's private key), DEPLOY_TOKEN (for deploy.sh).
# Variables: AEGIS_ENDPOINT; TARBALL_URL and TARBALL_SHA256, for the tarball of aegis that `make dist` creates.
# The runner waits for the approvers, which uses paid minutes. github-later.yml does not wait.
name: deploy
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  deploy:
    runs-on: ubuntu-latest
    # This must be more than the time for the approvers and the deployment together.
    timeout-minutes: 90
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
      - name: Deploy once it is approved
        env:
          AEGIS_AGENT: deployer
          AEGIS_CA_FILE: ca.pem
          AEGIS_ENDPOINT: ${{ vars.AEGIS_ENDPOINT }}
          DEPLOYER_KEY: ${{ secrets.DEPLOYER_KEY }}
          DEPLOY_TOKEN: ${{ secrets.DEPLOY_TOKEN }}
        run: |
          export AEGIS_KEY_FILE="$RUNNER_TEMP/deployer.pem"
          (umask 077 && printf '%s\n' "$DEPLOYER_KEY" >"$AEGIS_KEY_FILE")
          # Without `exec`, a cancelled job would not withdraw its request.
          exec aegis gate --need 2 --of alice,bob,carol --within 1h --genesis genesis.json \
            --title "Deploy $GITHUB_REF_NAME" \
            --reason "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID" \
            --secret-env DEPLOY_TOKEN -- ./deploy.sh "$GITHUB_SHA"
