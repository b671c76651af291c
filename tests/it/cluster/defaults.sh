#!/usr/bin/env bash
# Uses a cluster with the default settings, as a script without a terminal: defaults.sh ENDPOINTS FOLDER
# shellcheck source=tests/it/support/outputs.sh
. "${0%/*}/../support/outputs.sh"
exec </dev/null
export AEGIS_ENDPOINT=$1
KEYS=$PWD
operator=$2/operator

admin() { AEGIS_TOKEN_FILE=$operator/admin.token "$@"; }

# refuses WORDS COMMAND...
refuses() {
    ! "${@:2}" >said 2>&1 || fail "${*:2}: it has succeeded"
    grep -qF -- "$1" said || fail "${*:2}: $(<said)"
}

# decide PROPOSAL ANSWER...
decide() {
    local voter=0 answer
    for answer in "${@:2}"; do as $((++voter)) aegis vote "$1" "$answer" >/dev/null 2>&1; done
    as 1 aegis results "$1" --wait --json
}

for n in 1 2 3 4; do
    aegis keygen demo-$n.pem >/dev/null
    admin aegis agent register demo-$n --type human --key demo-$n.pem --registrar-key "$operator/registrar.pem" --weight $n >said 2>&1
done
grep -q 'counts heads' said || fail "a weight without an effect: $(<said)"

# A key is enough to propose, vote and read, and the result has a certificate.
refuses AEGIS_KEY_FILE aegis proposal list
P=$(aegis propose --quiet --open --title Roof --agent demo-1 --key demo-1.pem)
decide "$P" for for for for | jq -e '.carried and .certified' >/dev/null
as 2 aegis results "$P" | grep 'counts heads' >/dev/null
as 2 aegis proposal certificate "$P" --wait --out certificate >/dev/null
aegis verify certificate --genesis "$2/genesis.json" >/dev/null

# No credential goes to another machine in the clear. Nothing is sent here, since the check comes first.
refuses AEGIS_PLAIN_HTTP=node.invalid admin aegis status --endpoint http://node.invalid:8003

# A tie decides nothing, unless the author says so.
elect() { as 1 aegis propose --quiet --open --title Chair --method plurality --options zimmer,adler "$@"; }
decide "$(elect)" zimmer zimmer adler adler | jq -e '.outcome == "no_consensus" and .winner == null' >/dev/null
decide "$(elect --tie by-id)" zimmer zimmer adler adler | jq -e '.winner == "adler"' >/dev/null

# A doubt stops a command before it has changed anything.
proposals() { admin get '.proposals | length' proposal list; }
before=$(proposals)
gate() { as 1 aegis gate --genesis "$operator/genesis.json" --need 1 --of demo-2 --within 1h "$@"; }
refuses --yes gate -- echo --password hunter2
refuses --yes as 1 aegis propose --title Board --method plurality --options 'Arm, Ada,Bell, Bo'
printf 'Voter,Oak,Yew\na,1,2\nb,1,2\n' >stars.csv
refuses --expect-ballots aegis election count stars.csv --method condorcet
aegis election count stars.csv --method condorcet --cells scores --expect-ballots 2 2>/dev/null | grep Yew >/dev/null
[ "$(proposals)" = "$before" ] || fail 'a refused command has proposed something'

# Only the variables that the user names for that are shown.
STRIPE_SK=sk_hidden STAGE=stage_shown gate --detach ticket --env STRIPE_SK --show-env STAGE -- true >/dev/null 2>&1
admin aegis --json approval list >said
grep -q stage_shown said || fail 'the value of --show-env is hidden'
! grep -q sk_hidden said || fail 'the value of --env is shown'

# A backup is one file under any name, and has the settings for a new node.
mkdir backups
admin aegis snapshot save backups/monday.snapshot >/dev/null 2>&1
[ "$(ls backups)" = monday.snapshot ] || fail "the backup has several files: $(ls backups)"
mkdir rebuilt
cp -r "$operator" rebuilt
aegis init --rebuild --dir rebuilt --settings-from backups/monday.snapshot >said
grep -q 'taken over from node 1' said || fail "$(<said)"
