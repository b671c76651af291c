#!/usr/bin/env bash
# A closed cluster with a committee, zones, a standby and certificates of its own loses one disk, and is restored twice.
#
# Host N is a network namespace with the address 10.0.0.N. Its processes see their own disk at /var/lib/aegis, and neither
# another host's disk nor the operator's files. The commands of a recovery are read from the manual.
set -euo pipefail
PATH=/program:$PATH
manual=(/project/docs/operations/{nodes,backups}.md)
hosts=(1 2 3 4 5)
backup=/backup/aegis-2027-01-31
mkdir -p /disks /secure /backup /mnt /var/lib/aegis /run/netns /run/pids /run/logs
cd /secure

ip link set lo up
ip link add switch type bridge
ip address add 10.0.0.100/24 dev switch
ip link set switch up
for host in "${hosts[@]}"; do
    ip netns add "host$host"
    ip link add "cable$host" type veth peer name eth0 netns "host$host"
    ip link set "cable$host" master switch up
    nsenter --net="/run/netns/host$host" \
        sh -c "ip address add 10.0.0.$host/24 dev eth0 && ip link set eth0 up && ip link set lo up"
done
trap 'cat /run/pids/* 2>/dev/null | xargs --no-run-if-empty kill -9' EXIT

fail() {
    echo "$*" >&2
    tail -n 15 /run/logs/* >&2
    exit 1
}

# until_true <what> <command...>: repeats a command until it succeeds.
until_true() {
    local what=$1 deadline=$((SECONDS + 90))
    shift
    until "$@" >/run/last 2>&1; do
        [ "$SECONDS" -lt "$deadline" ] || fail "waited in vain until $what: $(cat /run/last)"
        sleep 0.2
    done
}

# on <host> <command line>: becomes a process on a host.
on() {
    exec env -u AEGIS_ENDPOINT -u AEGIS_TOKEN_FILE -u AEGIS_CA_FILE \
        nsenter --net="/run/netns/host$1" unshare --mount bash -ec "
            mount --bind /disks/$1 /var/lib/aegis
            for other in /disks /secure /backup /mnt; do mount -t tmpfs none \$other; done
            cd /var/lib/aegis
            exec $2"
}

start() {
    on "$1" 'aegis serve --config /var/lib/aegis/node.toml' >>"/run/logs/$1" 2>&1 &
    echo $! >"/run/pids/$1"
}

crash() {
    kill -9 "$(<"/run/pids/$1")"
    wait "$(<"/run/pids/$1")" 2>/dev/null || true
    rm "/run/pids/$1"
}

# from_manual <pattern>: prints the first command of the manual that matches.
from_manual() {
    grep -hE "^    aegis .*$1" "${manual[@]}" | sed -n '1s/^ *//p' | grep . || fail "the manual has no command with $1"
}

# run <command line>: runs it on the operator's machine, and keeps its output for `said`.
run() {
    echo "\$ $1"
    bash -c "$1" </dev/null 2>&1 | tee /run/said || fail "$1"
}

said() { grep -qF -- "$1" /run/said || fail "the command did not say: $1"; }

json() { python3 -c 'import json, sys; it = json.load(sys.stdin); print(eval(sys.argv[1]))' "$1"; }

# install <node> <host>: moves a new node to its host. The operator adds the certificate, which no command copies.
install() {
    rm -rf "/disks/$2"
    mv "cluster/node-$1" "/disks/$2"
    cp own.pem own-key.pem "/disks/$2"
    sed -i 's/"api.pem"/"own.pem"/; s/"api-key.pem"/"own-key.pem"/' "/disks/$2/node.toml"
}

vote() {
    for voter in ann bob cy; do aegis vote --agent "$voter" --key "$voter.pem" "$1" for >/dev/null; done
    aegis proposals certificate "$1" --wait --timeout 90 --out "$1.certificate" >/dev/null
}

is_silent() {
    aegis -o json status | json "next(m['state'] for m in it['members'] if m['id'] == $1)" | grep -x silent
}

has_roles() {
    local each='"witness" if m["witness"] else "standby" if m["standby"] else m["role"], m["zone"]'
    aegis -o json status |
        json "' '.join(sorted('%s=%s/%s' % (m['api_address'], $each) for m in it['members']))" | tee /dev/stderr |
        grep -qx '10.0.0.1:8003=voter/a 10.0.0.2:8003=voter/b 10.0.0.3:8003=voter/c 10.0.0.4:8003=witness/d 10.0.0.5:8003=standby/e'
}

# check <when> <approvals that the rule needs>
check() {
    local api settings proposal
    until_true "the nodes have their roles $1" has_roles
    for host in "${hosts[@]}"; do
        api=https://10.0.0.$host:8003/api/v1/consensus
        until_true "host $host is ready $1" curl -sf --cacert own-ca.pem "https://10.0.0.$host:8003/readyz"
        [ "$(curl -s --cacert own-ca.pem -o /dev/null -w '%{http_code}' "$api/proposals")" = 401 ] ||
            fail "everybody can read host $host $1"
        settings=$(get "$api/cluster/settings" |
            json '[it["settings"].get(key) for key in ("api.public_url", "autopilot.replace", "raft.log_kept")]')
        [ "$settings" = "['https://aegis.example.org', True, 5000]" ] || fail "host $host has $settings $1"
    done
    [ "$(get "$api/approval-rules" | json 'it["rules"][0]["need"]')" = "$2" ] || fail "the rule has changed $1"
    proposal=$(aegis propose --quiet --open --title "A decision $1")
    [ ! -e "$proposal.certificate" ] || fail "$proposal was given out twice $1"
    vote "$proposal"
    echo "The cluster is what it was $1."
}

get() { curl -sSf --cacert own-ca.pem -H "Authorization: Bearer $(<"$AEGIS_TOKEN_FILE")" "$1"; }

new_key=(-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30)
openssl req "${new_key[@]}" -subj /CN=authority -keyout own-ca-key.pem -out own-ca.pem 2>/dev/null
openssl req "${new_key[@]}" -subj /CN=aegis -keyout own-key.pem -out own.pem -CA own-ca.pem -CAkey own-ca-key.pem \
    -addext basicConstraints=CA:FALSE -addext "subjectAltName=$(printf 'IP:10.0.0.%s,' 1 2 3 4)IP:10.0.0.5" 2>/dev/null
export AEGIS_ENDPOINT=https://10.0.0.1:8003,https://10.0.0.2:8003,https://10.0.0.3:8003
export AEGIS_TOKEN_FILE=/secure/cluster/operator/admin.token AEGIS_CA_FILE=/secure/own-ca.pem

aegis init --dir /secure/cluster --committee --host=10.0.0.{1..4} --zone={a..d} >/dev/null
for host in 1 2 3 4; do
    install "$host" "$host"
    sed -i -e '/^\[api\]/a open_reads = false\npublic_url = "https://aegis.example.org"' \
        -e '/^\[autopilot\]/a replace = true' -e '$a [raft]\nlog_kept = 5000' "/disks/$host/node.toml"
    start "$host"
done
until_true 'the cluster runs' aegis proposals list
# The operator's offline copy learns nothing about what follows.
cp -a cluster/operator offline-copy
for voter in ann bob cy; do
    aegis keygen "$voter.pem" >/dev/null
    aegis agent register "$voter" --type human --key "$voter.pem" --registrar-key cluster/operator/registrar.pem
done
aegis space group ops ann bob cy
aegis act set-approval-rule deploy ops 1

run "$(from_manual '--add-node --standby' | sed 's/rack-2/e/')"
said 'api.certificate = "own.pem"'
install 5 5
start 5
run "$(from_manual add-learner)"
check 'with a standby' 1

crash 2
until_true 'node 2 is silent' is_silent 2
run "$(from_manual '--replaces 2')"
said 'api.certificate = "own.pem"'
install 6 2
start 2
replace="$(from_manual 'cluster replace 2' | sed 's/--with 5/--with 6/') --yes"
run "$replace"
vote "$(grep -om 1 'prop_[0-9]*' /run/said | sed -n 1p)"
until_true 'node 6 has replaced node 2' bash -c "$replace | grep 'has replaced'"
check 'after the loss of one disk' 1

run "$(from_manual "snapshot save $backup")"
aegis act set-approval-rule deploy ops 3
vote "$(aegis propose --quiet --open --title 'After the backup')"
until_true 'host 3 has the stricter rule' get https://10.0.0.3:8003/api/v1/consensus/approval-rules

# The hosts keep their configuration and their keys. One data folder can still be read.
for host in "${hosts[@]}"; do crash "$host"; done
mv /disks/3/store /mnt/node-3
run "$(from_manual 'restore /backup.* --plan') --newer /mnt/node-3"
said 'rule deploy, which needs 3 of ops'
on_node=$(from_manual 'snapshot restore .* --plan')
for host in "${hosts[@]}"; do
    rm -rf "/disks/$host/store"
    cp restore.plan "$backup".* "/disks/$host"
    (on "$host" "$on_node")
    start "$host"
done
check 'after a restore on the same machines' 3

# All disks are lost, and with them the operator's machine. The backups, the offline copy and the seats' keys are left.
aegis snapshot save --into /backup >/dev/null
seat_keys=''
for host in "${hosts[@]}"; do crash "$host"; done
rm -r /disks/1/store
! (on 1 "$on_node") || fail 'a node has used a plan twice'
for host in 1 2 3 4; do
    mv "/disks/$host/seat-key.pem" "seat-$host.pem"
    seat_keys+=" --seat-key seat-$host.pem"
done
rm -r /disks/* cluster
mkdir cluster
mv offline-copy cluster/operator
run "$(from_manual 'restore /backup.* --host') --host 10.0.0.5 --newer /mnt/node-3 $seat_keys"
said 'api.certificate = "own.pem"'
said 'node 2 had been removed'
for host in "${hosts[@]}"; do
    install "$host" "$host"
    start "$host"
done
check 'after the loss of all disks' 3
