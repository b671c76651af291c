#!/usr/bin/env bash
# Runs every command of the page "Run three nodes" from top to bottom, with an operator's mistakes and interruptions between them.
set -euo pipefail
source tests/it/support/hosts.sh

fingerprint() { find "$@" -type f -print0 | sort -z | xargs -0 cksum; }

is_healthy() {
    aegis doctor || [ $? = 5 ]
    aegis -o json doctor | json '{f["code"] for f in it["findings"]} <= {"committee_small", "backup_old", "disk_slow", "disk_filling", "open_files_low", "memory_low"}' >/run/healthy
    grep -qx True /run/healthy
}

has_compared() { ! aegis -o json status --endpoint "https://10.0.0.$1:8003" | grep -q 'not yet compared'; }

# Pastes the commands with which the doctor removes old data.
remove_old_data() {
    local host
    for host; do
        until_true "host $host is ready" curl -sf --cacert cluster/ca.pem "https://10.0.0.$host:8003/readyz"
        until_true "host $host has compared its old data" has_compared "$host"
        aegis -o json status --endpoint "https://10.0.0.$host:8003" |
            json '"\n".join(a["detail"].split("`")[-2] for a in it["alarms"] if a["code"] == "old_data")' |
            ssh "aegis@10.0.0.$host" sh -e
    done
    until_true 'the cluster is healthy' is_healthy
}

has_status() { [ "$(aegis -o json proposal show "$1" | json 'it["status"]')" = "$2" ] || fail "$1 is not $2"; }

# start_and_seat <host>...: the backup is older than the key of one seat, so the restore has printed a command.
start_and_seat() {
    local rotation
    rotation=$(grep -m 1 '^  aegis committee rotate-key' /run/said)
    start "$@"
    until_true 'the cluster has a leader' aegis proposal list
    run "$rotation"
    approve_named
}

approve_named() { aegis vote "$(grep -om 1 'prop_[0-9]*' /run/said | sed -n 1p)" for --agent alice --key alice.pem; }

check_drill() {
    local before
    before=$(fingerprint /secure/cluster/operator /backup)
    run "$1"
    said 'prop_2: voting ends'
    said 'aegis erasure withdraw erasure_1'
    refuses 1 'still runs' "${1% --dry-run}"
    refuses 1 'still runs' "${1% --dry-run} --timeout 1 --through '$THROUGH'"
    run "${1% --dry-run} --host 10.0.0.5"
    said 'this is a copy'
    rm -r cluster/node-?
    [ "$before" = "$(fingerprint /secure/cluster/operator /backup)" ] || fail 'a drill has changed files'
}

# The disk works, but the data is gone.
check_replacement() {
    refuses 1 'still runs node 2' "$1"
    crash 2
    refuses 1 'still runs' "aegis restore /backup/monday.aegis --through '$THROUGH' --host=10.0.0.{4,2,5}"
    rm -r /disks/2/store/db
    refuses 4 'does not answer' "$1 --timeout 2"
    start 2
    # A command was killed before it had recorded the new node.
    mkdir cluster/node-4 && touch cluster/node-4/node.pem
    run "$1"
    approve_named
    until_true 'node 4 has replaced node 2' bash -c "$1 | grep 'Node 4 has replaced node 2'"
    remove_old_data 2
}

check_restore() {
    local before
    crash 1 2 3
    before=$(fingerprint /secure /disks)
    head -c -1 /backup/monday.aegis >/run/cut.aegis
    refuses 5 'incomplete or damaged' "${1/backup\/monday/run/cut}"
    refuses 1 'incomplete or damaged' "$1 --newer /run/cut.aegis"
    run "$1 --dry-run"
    said 'prop_2: approved'
    [ "$before" = "$(fingerprint /secure /disks)" ] || fail 'a dry run has changed files'

    # The command is killed between two nodes, and then a link breaks in the middle of the data.
    cat >/run/broken <<'END'
[[ $* == *10.0.0.2*take-data* ]] || exec ssh "$@"
eval "$BREAK" | ssh "$@"
END
    BREAK='xargs kill -9 </run/restore.pid' THROUGH="bash /run/broken ${THROUGH#ssh}" refuses 137 'prop_2: approved' "(echo \$BASHPID >/run/restore.pid; exec $1)"
    BREAK='head -c 9000' THROUGH="bash /run/broken ${THROUGH#ssh}" refuses 1 'run this command again' "$1"
    run "$1"
    said 'prop_2: approved'
    said 'token tok_1'
    said 'the order to delete the space choir, which was withdrawn'
    said 'node 4: voting node at 10.0.0.2:8003'
    [ -z "$(find /secure -name '.aegis-restore-*')" ] || fail 'a killed restore has left its files'
    start_and_seat 1 2 3
    remove_old_data 1 2 3
    has_status prop_2 voting
    refuses 1 token 'aegis proposal --token-file cluster/operator/reader.token'
}

# verifies <proposal>: the bundle needs nothing but the genesis document, as before any restore.
verifies() {
    run "aegis proposal certificate $1 --wait --timeout 90 --out $1.certificate"
    run "aegis proposal bundle $1 --out $1.bundle && aegis verify --bundle $1.bundle --genesis cluster/genesis.json"
}

start 1 2 3
mapfile -t commands < <(sed -n 's/^    aegis /aegis /p' "$page")
for line in "${commands[@]}"; do
    case $line in
    'aegis status' | 'aegis doctor')
        until_true 'the cluster is healthy' is_healthy
        run 'aegis status'
        ;;
    'aegis agent register '*) run "$line && aegis cluster name-deciders alice" ;;
    'aegis snapshot save '*)
        aegis propose --open --title Door
        aegis token create --role reader --out cluster/operator/reader.token
        aegis space create choir
        aegis space delete choir --yes
        run "$line"
        rm /backup/erased-*
        [ "$(ls /backup)" = monday.aegis ] || fail 'the backup is not one file'
        aegis vote prop_2 for --agent alice --key alice.pem
        aegis token revoke tok_1
        aegis erasure withdraw erasure_1
        ;;
    *' --dry-run') check_drill "$line" ;;
    'aegis cluster replace '*) check_replacement "$line --yes" ;;
    'aegis restore --survivor '*)
        crash 1 2 3
        for host in 1 2; do
            mv "/disks/$host/seat-key.pem" .
            lose_disk "$host"
            give "$host" seat-key.pem
        done
        start 1 2
        run "$line"
        start 3
        remove_old_data 3
        has_status prop_2 approved
        proposal=$(aegis propose --quiet --open --title Window)
        aegis vote "$proposal" for --agent alice --key alice.pem
        verifies "$proposal"
        ;;
    'aegis restore '*' --host '*)
        crash 1 2 3
        ip link delete cable2
        run "$line"
        AEGIS_ENDPOINT=${AEGIS_ENDPOINT/10.0.0.2/10.0.0.4}
        start_and_seat 1 3 4
        remove_old_data 1 3
        aegis vote prop_2 against --agent alice --key alice.pem
        ;;
    'aegis restore '*) check_restore "$line" ;;
    *' --renew '*)
        # An older version has restored a copy with this folder.
        sed -i 's/10\.0\.0\.1:/10.0.0.5:/' cluster/operator/cluster.json
        run "$line"
        said 'certificates for 10.0.0.1'
        ;;
    *) run "$line" ;;
    esac
done
[ "$(wc -w <"$page")" -le 900 ] || fail 'the page has more than 900 words'
! grep -iE 'witness|validator' "$page" || fail 'the page is not about the plain case'
echo "followed ${#commands[@]} commands"
