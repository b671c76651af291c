# shellcheck shell=bash
# The functions of the scripts that test closed and full outputs. They run in an empty folder, with `aegis` in PATH.
set -Eeuo pipefail
umask 077
trap 'echo "failed in line $LINENO (called from ${BASH_LINENO[*]}): $BASH_COMMAND" >&2' ERR
trap 'jobs -pr | xargs -r kill; wait' EXIT

# The descriptor 9 is a pipe whose reader has gone.
mkfifo pipe
exec 8<>pipe
exec 9>pipe 8<&-

fail() {
    echo "failed in line ${BASH_LINENO[-2]}: $*" >&2
    exit 1
}

eventually() {
    local end=$((SECONDS + 90))
    until "$@" >/dev/null 2>attempt; do
        ((SECONDS < end)) || fail "$*: $(<attempt)"
        sleep 0.2
    done
}

# Prints what a jq filter finds in the result of a command. Fails if that is false or null.
get() { aegis --json "${@:2}" | jq -er "$1"; }

# Runs a command as one of the agents demo-1 to demo-6.
as() { AEGIS_AGENT=demo-$1 AEGIS_KEY_FILE=$KEYS/demo-$1.pem "${@:2}"; }

start_dev() {
    TMPDIR=$PWD aegis dev --free-ports --agents 6 --json >dev.json &
    eventually test -s dev.json
    AEGIS_ENDPOINT=$(jq -r .endpoint dev.json)
    AEGIS_TOKEN_FILE=$(jq -r .token_file dev.json)
    AEGIS_GENESIS=$(jq -r .genesis dev.json)
    AEGIS_REGISTRAR_KEY=$(jq -r .registrar_key dev.json)
    KEYS=$(dirname "$(jq -r '.agents[0].key' dev.json)")
    export AEGIS_ENDPOINT AEGIS_TOKEN_FILE AEGIS_GENESIS AEGIS_REGISTRAR_KEY AEGIS_ACCEPT_FEWER_NODES=true
}
