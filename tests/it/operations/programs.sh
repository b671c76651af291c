#!/usr/bin/env bash
# Runs the commands of docs/programs.md on `aegis dev`.
# shellcheck source=tests/it/support/outputs.sh
. "${0%/*}/../support/outputs.sh"
# shellcheck source=tests/it/support/blocks.sh
. "${0%/*}/../support/blocks.sh"
project=${0%/*}/../../..
page=$project/docs/programs.md
export EXAMPLES=$project/examples PYTHONPATH=$project/clients/python PYTHONDONTWRITEBYTECODE=1
# Only the system's own Python finds the packages of the distribution.
python3() { /usr/bin/python3 "$@"; }
# A service can have several processes, so each gets a process group.
set -m
trap 'jobs -pr | xargs -rI {} kill -- -{}; wait' EXIT

for service in "$EXAMPLES"/rollout_*; do
    [[ $(<"$page") == *"$(<"$service")"* ]] || fail "the page differs from $service"
    (($(wc -l <"$service") <= 15)) || fail "$service is too long"
done

TMPDIR=$PWD aegis dev --free-ports >dev.txt &
eventually grep -q Ctrl-C dev.txt
eval "$(sed -n '/^Paste/,/^Then/ s/^  //p' dev.txt)"
eval "$(blocks "$page" 1 2)"
eventually grep -qx 50 checkout.percent

decide() {
    local proposal
    proposal=$(aegis parameter propose checkout "$1" --quiet)
    aegis vote "$proposal" for || true
    aegis proposal verdict "$proposal" --wait --out "$1.verdict"
}
decide 100
decide true
eval "$(blocks "$page" 3 4)" >printed
grep -q '^50  (version 1, by prop_[0-9]*, verified)' printed || fail "$(<printed)"
decide 25
eventually grep -qx 25 checkout.percent
eventually grep -q '"checkout":25' decided.jsonl
[ "$(jq -sc 'map(.document.content.parameters.checkout)' decided.jsonl)" = '[50,25]' ] || fail "$(<decided.jsonl)"
