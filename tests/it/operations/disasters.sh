#!/usr/bin/env bash
# A closed cluster with a committee, zones, a standby and certificates of its own loses one disk, and is restored three times.
set -euo pipefail
source tests/it/support/hosts.sh

# No command copies a certificate of another authority.
install_certificate() {
    give "$1" own.pem own-key.pem
    sed -i 's/"api.pem"/"own.pem"/; s/"api-key.pem"/"own-key.pem"/' "/disks/$1/node.toml"
}

restart_with_certificate() {
    crash "$1"
    install_certificate "$1"
    start "$1"
}

vote() {
    for voter in ann bob cy; do aegis vote --agent "$voter" --key "$voter.pem" "$1" for >/dev/null; done
    aegis proposal certificate "$1" --wait --timeout 90 --out "$1.certificate" >/dev/null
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

run "$(from_page init) --host 10.0.0.4 --committee --zone={a..d}"
cat own-ca.pem cluster/ca.pem >authorities.pem
export AEGIS_CA_FILE=/secure/authorities.pem
for host in 1 2 3 4; do
    install_certificate "$host"
    sed -i -e '/^\[api\]/a public_url = "https://aegis.example.org"' \
        -e '/^\[autopilot\]/a replace = true' -e '$a [raft]\nlog_kept = 5000' "/disks/$host/node.toml"
    start "$host"
done
until_true 'the cluster runs' aegis proposal list
# The operator's offline copy learns nothing about what follows.
cp -a cluster/operator offline-copy
for voter in ann bob cy; do
    aegis keygen "$voter.pem" >/dev/null
    aegis agent register "$voter" --type human --key "$voter.pem" --registrar-key cluster/operator/registrar.pem
done
aegis space group ops ann bob cy
aegis approval set-rule deploy ops 1

start 5
run "aegis init --dir cluster --add-node --standby --zone e --host 10.0.0.5 --through '$THROUGH'"
said 'api.certificate = "own.pem"'
restart_with_certificate 5
check 'with a standby' 1

crash 2
lose_disk 2
start 2
until_true 'node 2 is silent' is_silent 2
replace="$(from_page 'cluster replace') --yes"
run "$replace"
said 'api.certificate = "own.pem"'
vote "$(grep -om 1 'prop_[0-9]*' /run/said | sed -n 1p)"
until_true 'node 6 has replaced node 2' bash -c "$replace | grep 'Node 6 has replaced'"
restart_with_certificate 2
check 'after the loss of one disk' 1

run "$(from_page 'snapshot save')"
aegis approval set-rule deploy ops 3
vote "$(aegis propose --quiet --open --title 'After the backup')"
restore=$(from_page 'restore /backup.* --through')

# One seat has lost its key, and gets a new one.
crash "${hosts[@]}"
lose_disk 3
run "$restore"
said 'rule deploy, which needs 3 of ops'
rotation=$(grep 'aegis committee rotate-key' /run/said)
install_certificate 3
start "${hosts[@]}"
check 'after a restore on old and new disks' 3
run "$rotation"
vote "$(grep -om 1 'prop_[0-9]*' /run/said | sed -n 1p)"

# The operator cannot reach the hosts, and carries files.
aegis snapshot save --into /backup >/dev/null
crash "${hosts[@]}"
run 'aegis restore /backup/monday.aegis --plan restore.plan'
on_node=$(grep 'aegis snapshot restore' /run/said)
for host in "${hosts[@]}"; do
    rm -r "/disks/$host/store"
    give "$host" restore.plan /backup/monday.aegis
    (on "$host" "$on_node")
done
start "${hosts[@]}"
check 'after a restore with a plan' 3

# All disks are lost, and with them the operator's machine. The backups, the offline copy and the seats' keys are left.
aegis snapshot save --into /backup >/dev/null
crash "${hosts[@]}"
rm -r /disks/1/store
! (on 1 "$on_node") || fail 'a node has used a plan twice'
for host in "${hosts[@]}"; do
    mv "/disks/$host/seat-key.pem" .
    lose_disk "$host"
    give "$host" seat-key.pem
done
rm -r cluster
mkdir cluster
mv offline-copy cluster/operator
run "$restore"
said 'api.certificate = "own.pem"'
for host in "${hosts[@]}"; do install_certificate "$host"; done
start "${hosts[@]}"
check 'after the loss of all disks' 3
