#!/usr/bin/env bash
# Checks exit codes behind real pipes, and the options that commands share.
# shellcheck source=tests/it/support/outputs.sh
. "${0%/*}/../support/outputs.sh"
exec 7>&2

exits() {
    local code=0
    "${@:2}" || code=$?
    ((code == $1)) || fail "${*:2}: exit code $code, not $1" 2>&7
}
first_line() { "$@" 2>&1 | head -1; }
unread() { "$@" >&9 2>&9; }
full() { "$@" >/dev/full 2>&1; }
closed() { "$@" >&- 2>&-; }
# Somebody types "y" at a terminal.
typed() { SHELL=/bin/bash script --quiet --return --command "exec $1" /dev/null <<<y; }

start_dev
P=$(aegis propose --quiet --open --title Lunch --electorate demo-1)
as 1 aegis vote "$P" for
aegis proposal bundle "$P" --wait --out bundle
aegis proposal certificate "$P" --with-result --out certificate
for file in bundle certificate; do sed s/Lunch/Feast/ $file >changed-$file; done

# Lost output hides no verdict.
for output in first_line unread full closed; do
    exits 121 $output as 1 aegis gate --need 1 --of demo-2 --within 1 -- true
    exits 5 $output aegis verify changed-certificate
    exits 5 $output aegis verify --bundle changed-bundle
    exits 5 $output aegis verify --bundle changed-bundle --json
    exits 2 $output aegis fly
done

# It interrupts no change.
ACTION=$(aegis propose --quiet --open --title Stop --action quarantine --target demo-6)
exits 0 first_line as 1 aegis vote "$ACTION" for
exits 0 unread as 2 aegis vote "$ACTION" for
get '.results.total_votes == 2' results "$ACTION"
exits 0 first_line aegis agent remove demo-3
exits 0 unread aegis agent remove demo-4
exits 1 full aegis agent remove demo-5
for agent in demo-{3,4,5}; do get '.status == "removed"' agent show "$agent"; done

# A watch stops, and a product fails.
for output in unread closed; do
    exits 0 $output timeout 60 aegis status --watch
    exits 0 $output aegis --help
    exits 1 $output aegis proposal bundle "$P"
done
exits 1 full timeout 60 aegis status --watch
exits 1 full aegis --help
exits 1 aegis proposal show "$P" 2>/dev/full
exits 0 aegis proposal bundle "$P" 1<>/dev/null

# The reading of a table is confirmed only at a terminal.
printf 'Vote?\nOak\nYew\nYew\n' >votes.csv
answered() { SHELL=/bin/bash script --quiet --return --command "aegis election count votes.csv --json $2" /dev/null <<<"$1"; }
answered y '' | grep '"confirmed":true' >/dev/null
exits 1 answered n '' >declined
! grep winner declined || fail 'a declined reading has a result'
answered n --yes | grep '"confirmed":false' >/dev/null
for unasked in '| cat' '</dev/null'; do { answered y "$unasked" || true; } | grep -e --expect-ballots >/dev/null; done

# A question that cannot be shown means no.
REQUEST=$(as 1 aegis gate --need 1 --of demo-2 --detach ticket -- true)
for errors in '&9' '&-' /dev/full; do exits 1 as 2 typed "aegis approval approve $REQUEST 2>$errors"; done
get '.approved_by == []' approvals show "$REQUEST"
as 2 typed "aegis approval approve $REQUEST"
exits 0 full as 1 aegis gate --resume ticket

# A refusal has its sentence, and then its problem document.
exits 3 aegis agent show nobody --json >out 2>err
test ! -s out
grep -q '^error: .*\[unknown_agent\]$' err
tail -1 err | jq -e '.code == "unknown_agent" and .status == 404'

# `verify` trusts the variable, unless the command line names a cluster.
CLUSTER=$(get .cluster_id status)
get .genesis_pinned verify bundle
get .genesis_pinned verify <(cat bundle)
exits 5 aegis verify changed-bundle
exits 2 aegis verify certificate --rule deploy
exits 2 aegis verify bundle --cluster-id "$CLUSTER" --genesis "$AEGIS_GENESIS"
aegis committee keys --post-quantum >anchor
aegis proposal bundle "$P" --post-quantum --wait --out anchored
aegis init --dir other --committee
AEGIS_GENESIS=other/genesis.json
exits 1 aegis verify --bundle bundle
aegis verify --bundle bundle --cluster-id "$CLUSTER"
aegis verify --bundle anchored --anchor anchor
AEGIS_GENESIS=
exits 2 aegis verify bundle
get '.genesis_pinned | not' verify --bundle bundle

# The JSON form of a result accepts a path that is not UTF-8.
aegis keygen $'\xff.pem'
