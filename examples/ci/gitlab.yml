# GitLab CI: asks for the approval of two of three people, and deploys when somebody starts the job `deploy`.
#
# The repository needs the cluster's genesis.json and ca.pem, from somebody you trust.
# Variables of the project: AEGIS_ENDPOINT; DEPLOY_IMAGE, an image with `aegis` and whatever deploy.sh needs;
# DEPLOYER_KEY, of the type File, with the agent's private key; and DEPLOY_TOKEN, masked, for deploy.sh.
#
# Both jobs must run in the same folder, or `deploy` ends with exit code 122. Shell and SSH runners use one folder for
# each of their concurrent jobs, so limit such a runner to one job.
workflow:
  rules:
    - if: $CI_COMMIT_TAG =~ /^v/

stages: [ask, deploy]

default:
  image:
    name: $DEPLOY_IMAGE
    # The runner needs a shell, and the entrypoint of the image of Aegis is `aegis`.
    entrypoint: [""]

variables:
  AEGIS_AGENT: deployer
  AEGIS_CA_FILE: ca.pem

ask:
  stage: ask
  script:
    - |
      # Other users can read the files that GitLab creates for variables, so copy the key into a private file.
      export AEGIS_KEY_FILE=$(mktemp)
      cat "$DEPLOYER_KEY" >"$AEGIS_KEY_FILE"
      # Both jobs write their commit to this file, so the approval is valid for no other commit.
      echo "$CI_COMMIT_SHA" >commit.txt
      aegis gate --detach ticket.json --any-machine --need 2 --of alice,bob,carol --within 8h \
        --genesis genesis.json --title "Deploy $CI_COMMIT_REF_NAME" --reason "$CI_PIPELINE_URL" \
        --bind commit.txt --secret-env DEPLOY_TOKEN -- ./deploy.sh "$CI_COMMIT_SHA"
  artifacts:
    paths: [ticket.json]
    expire_in: 2 days
    access: none

deploy:
  stage: deploy
  when: manual
  # Exit code 123 means that the approvers have not decided yet. Start the job again later.
  allow_failure:
    exit_codes: 123
  script:
    - |
      export AEGIS_KEY_FILE=$(mktemp)
      cat "$DEPLOYER_KEY" >"$AEGIS_KEY_FILE"
      chmod 600 ticket.json
      echo "$CI_COMMIT_SHA" >commit.txt
      aegis gate --resume ticket.json --no-wait --genesis genesis.json
