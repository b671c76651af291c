#!/usr/bin/env bash
# Takes three machines from no committee to four seats and a new authority, with the manual's commands. Each is interrupted or repeated,
# and runs from the folder `operator` alone.
set -euo pipefail
source tests/it/support/hosts.sh

init="$(from_page 'init --dir') --no-committee"
renew_authority=$(page=/project/docs/operations/node-certificates.md from_page '--renew-authority --through')
page=/project/docs/operations/committee.md

cat >/run/broken <<'END'
[[ $* != $BREAK ]] && exec ssh "$@"
END
# interrupted <pattern of the ssh command that fails> <command line>
interrupted() { BREAK=$1 THROUGH="bash /run/broken ${THROUGH#ssh}" refuses 1 'run this command again' "$2"; }

approve() {
    aegis vote "$1" for --agent alice --key alice.pem
    aegis proposal certificate "$1" --wait --out "$1.certificate"
}

# decide <title>: leaves the bundle in <title>.bundle.
decide() {
    local proposal
    proposal=$(aegis propose --quiet --open --title "$1")
    approve "$proposal"
    aegis proposal bundle "$proposal" --out "$1.bundle"
    run "aegis verify --bundle $1.bundle --genesis cluster/operator/genesis.json --accept-founding founding.json"
}

signs() { aegis -o json committee status | json '[seat["node"] for seat in it["members"]]' | grep -Fx "$1"; }

check_init() {
    interrupted '*10.0.0.[23]*take*' "$init"
    until_true 'node 1 answers' aegis status
    until_true 'the doctor names the way on' bash -c 'aegis doctor | grep "was interrupted, run it again"'
    refuses 5 'is node 1 of cluster' "${init% --no-committee}"
    run "$init"
    find cluster -mindepth 1 -maxdepth 1 ! -name operator -delete
    aegis keygen alice.pem
    aegis agent register alice --type human --key alice.pem --registrar-key cluster/operator/registrar.pem
}

check_founding() {
    local found
    found=$(from_page 'found --through')
    aegis propose --open --title Roof
    refuses 1 'not confirmed' "$found"
    said 'prop_1: Roof'
    said 'tolerates no dishonest member'
    said 'has attested can vote'
    said '--accept-founding founding.json'
    [ -z "$(find /disks -name seat-keys)" ] || fail 'a founding that was not confirmed has made keys'
    run "$found --yes"
    signs '[1, 2, 3]'
    approve prop_1
    run 'aegis verify prop_1.certificate --genesis cluster/operator/genesis.json --accept-founding founding.json'
}

check_fourth_seat() {
    local add_node add
    add_node=$(from_page 'init --add-node') add=$(from_page 'committee add')
    interrupted '*take*' "$add_node"
    run "$add_node"
    said 'Added node 4'
    refuses 5 'can have only one' "$add --node 3"
    run "$add"
    said 'tolerates 1 dishonest member'
    run "$add"
    said 'prop_2 is open already'
    approve prop_2
    until_true 'four seats sign' signs '[1, 2, 3, 4]'
}

# With node 1 down, every other seat must sign.
check_rotation() {
    cp -a cluster/operator /run/before-rotation
    run "$(from_page 'rotate-key .* --through')"
    crash 1
    approve prop_3
    decide Door
    start 1
    until_true 'the doctor names the old key' bash -c 'aegis doctor | grep -F "rm /var/lib/aegis/seat-keys/1.pem"'
    rm /disks/2/seat-keys/1.pem
    until_true 'the alarm ends' bash -c '! aegis doctor | grep "seat key"'

    crash 2
    until_true 'node 2 is silent' is_silent 2
    AEGIS_TOKEN_FILE=/run/before-rotation/admin.token refuses 1 'These seats are lost: node-2' 'aegis committee found --out again.json'
    start 2
    until_true 'four seats sign' signs '[1, 2, 3, 4]'
}

check_authority() {
    local host
    mkdir /run/old /run/between
    cp -a cluster/operator /run/old
    refuses 1 'not confirmed' "$renew_authority"
    cp -a cluster/operator /run/between
    interrupted '*10.0.0.3*take*' "$renew_authority --yes"
    run "$renew_authority --yes"
    said 'finishes the renewal'
    for host in 1 2 3 4; do cmp "/disks/$host/ca.pem" cluster/operator/ca.pem; done
    if curl -sf --cacert /run/old/operator/ca.pem https://10.0.0.1:8003/livez; then fail 'the old authority still works'; fi
    decide Window

    refuses 5 'trusts an authority that the operator' "aegis init --dir /run/old --renew 1 --through '$THROUGH'"
    refuses 5 'trusts an authority that the operator' "aegis init --dir /run/old --renew-authority --through '$THROUGH'"
    run "aegis init --dir /run/between --renew 1 --through '$THROUGH'"
    run "aegis init --dir /run/between --add-node --host 10.0.0.5 --standby --through '$THROUGH'"
    for host in 1 5; do [ "$(grep -c BEGIN "/disks/$host/ca.pem")" = 1 ] || fail "host $host has the old authority again"; done
    aegis cluster remove 5 --yes
    crash 5
    lose_disk 5
}

check_restore() {
    local restore="aegis restore /backup/last.aegis --through '$THROUGH'" began host
    aegis snapshot save /backup/last.aegis
    crash 1 2 3 4
    refuses 5 'has dropped the authority' 'aegis restore /backup/last.aegis --operator /run/old/operator --host 10.0.0.5 --dry-run'
    refuses 1 'it begins with: Welcome' "${restore/ssh/echo Welcome; ssh}"

    nsenter --mount --root --target "$(ip netns pids host5 | head -n 1)" mount -t tmpfs -o size=1m,uid=1500 none /var/lib/aegis
    refuses 1 '10.0.0.5 has 1 MiB free' "$restore --dry-run --host=10.0.0.{1,2,3,5}"

    for host in 1 2; do ip link set "cable$host" nomaster; done
    began=$SECONDS
    refuses 1 '10.0.0.1: ' "$restore --timeout 3"
    said '10.0.0.2: '
    ((SECONDS - began < 20)) || fail 'the restore has waited for each machine in turn'
}

start 1 2 3 4 5
check_init
check_founding
check_fourth_seat
check_rotation
check_authority
check_restore
echo 'the machines have reached every goal'
