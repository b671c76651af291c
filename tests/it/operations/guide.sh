#!/usr/bin/env bash
# guide.sh <folder of the binary> <page>...: runs every command on these pages of the manual, from top to bottom.
#
# The script runs in namespaces of its own, which have the addresses and folders of the manual. A machine is an address
# and a folder, which is mounted at /var/lib/aegis for the processes of that machine. Commands that need some
# preparation, or whose example contains a `...`, are handled in `follow`. Every other command must work unchanged.
set -euo pipefail
PATH=$(realpath "$1"):$PATH
shift
pages=("$@")
project=${pages[0]%/docs/*}
machines=/run/machines

ip link set lo up
for address in 10.0.0.{1..6} 10.0.1.2; do ip address add "$address/32" dev lo; done
for folder in /run /secure /backup /var/lib/aegis /var/lib/aegis-backup; do
    [ -d "$folder" ] || mkdir -p "$folder"
    mount -t tmpfs none "$folder"
done
voters=(alice carol oracle-1)
mkdir "$machines" /run/operator
cd /run/operator

fail() {
    echo "$*" >&2
    aegis status >&2 || true
    tail -n 20 "$machines"/*.log >&2 || true
    exit 1
}

# until_true <what> <command...>: repeats a command until it succeeds.
until_true() {
    local what=$1 deadline=$((SECONDS + 60))
    shift
    until "$@" >/run/last 2>&1; do
        [ "$SECONDS" -lt "$deadline" ] || fail "waited in vain until $what: $(cat /run/last)"
        sleep 0.1
    done
}

# on <machine> <command...>: becomes the command on a machine.
on() {
    local machine=$1
    shift
    exec unshare --mount bash -c 'mount --bind "$0" /var/lib/aegis; exec "$@"' "$machines/$machine" "$@"
}

# All machines share one loopback interface here, on which the port for events listens.
start() {
    on "$1" env AEGIS__API__EVENTS_LISTEN="127.0.0.$1:8006" aegis serve --config /var/lib/aegis/node.toml >>"$machines/$1.log" 2>&1 &
    echo $! >"$machines/$1.pid"
}

stop() {
    kill "$(cat "$machines/$1.pid")" && wait "$(cat "$machines/$1.pid")" || true
    rm "$machines/$1.pid"
}

hang_up() { for machine; do kill -HUP "$(cat "$machines/$machine.pid")"; done; }

running() { for pid in "$machines"/*.pid; do basename "$pid" .pid; done; }

# renew <command>: makes a certificate for a node, and has the node use it.
renew() {
    local id
    id=$(grep -o 'renew [0-9]*' <<<"$1" | cut -d' ' -f2)
    run "$1"
    mv -f /secure/cluster/renewed-"$id"/* "$machines/$id/"
    rmdir /secure/cluster/renewed-"$id"
    hang_up "$id"
    until_true "node $id has read it" grep -q 'reloaded the certificates' "$machines/$id.log"
}

# members <number>: whether there are so many, all of them have the log, and one leads.
members() {
    aegis status | awk -v wanted="$1" '
        /^$/ { listed = 0 }
        listed { members++; sound += ($4 == "leading" || $4 == "following") && $5 == 0; leads += $4 == "leading" }
        /^NODE/ { listed = 1 }
        END { exit !(members == wanted && sound == wanted && leads == 1) }'
}

json() { python3 -c 'import json, sys; print(eval("json.load(sys.stdin)" + sys.argv[1]))' "$1"; }

# The folders that a command has made for nodes go to their machines, and the nodes start.
move_and_start() {
    local folder id
    for folder in /secure/cluster/node-*; do
        id=${folder##*-}
        rm -rf "${machines:?}/$id"
        mv "$folder" "$machines/$id"
        start "$id"
    done
}

all_machines_are_lost() {
    local id
    for id in $(running); do stop "$id"; done
    rm -rf "${machines:?}"/[0-9]*
}

vote() {
    local agent
    for agent in "${voters[@]}"; do
        aegis vote --agent "$agent" --key "$agent.pem" "$1" for >/dev/null
    done
}

decide() {
    local proposal
    proposal=$(aegis propose --quiet --open --title "$1")
    vote "$proposal"
    aegis proposal certificate "$proposal" --wait --out "$proposal.certificate" >/dev/null
}

register() {
    aegis keygen "$1.pem" >/dev/null
    aegis agent register "$1" --type "$2" --key "$1.pem" --registrar-key /secure/cluster/operator/registrar.pem
}

# Nobody is to wait for the votes of whoever has only joined.
leave() { aegis agent remove "$(aegis agent list | awk -v name="$1" '$NF == name { print $1 }')"; }

jwk_of() { (on "$1" aegis cluster folder seat-key --dir /var/lib/aegis) | tr -d ' \n'; }

scraped() {
    local query='http://127.0.0.1:9090/api/v1/query?query=count(up==1)'
    [ "$(curl -sfg "$query" | json '["data"]["result"][0]["value"][1]')" = "$1" ]
}

# Prometheus finds the nodes with the files that ship and the cluster's authority.
monitor() {
    local folder=/run/prometheus
    mkdir "$folder"
    cp "$project"/config/prometheus/{prometheus,alerts}.yml /secure/cluster/ca.pem "$folder"
    prometheus --config.file="$folder/prometheus.yml" --storage.tsdb.path="$folder/data" \
        --web.listen-address=127.0.0.1:9090 2>"$folder/log" &
    until_true 'Prometheus scrapes four nodes' scraped 4
    kill $! && wait $! || true
}

run() { bash -c "$1" </dev/null || fail "$1"; }

# A person runs it at a terminal, and agrees.
agree() { printf 'y\ny\n' | script -qefc "$1" /dev/null || fail "$1"; }

follow() {
    local line=$1 id key space
    echo "\$ $line"
    case $line in
    'export '*) eval "$line" ;;
    'aegis init --dir /secure/cluster --name acme --host '*) follow_the_plain_case "$line" ;;
    'aegis init --dir /secure/cluster --name acme --committee '*)
        run "$line"
        cp /secure/cluster/genesis.json .
        for folder in /secure/cluster/node-*; do mv "$folder" "$machines/${folder##*-}"; done
        ;;
    *" --through 'ssh "*) let_nodes_make_their_keys "$line" ;;
    'aegis cluster config check '*) (on 1 $line) ;;
    'aegis serve '*)
        for id in 1 2 3 4; do start "$id"; done
        until_true 'the cluster has four members' members 4
        ;;
    'aegis status')
        run "$line"
        curl -s http://10.0.0.1:8003/livez | grep https_required
        curl -sf --cacert /secure/cluster/ca.pem https://10.0.0.1:8003/livez >/dev/null
        monitor
        ;;
    'aegis agent register alice'*)
        run "$line"
        register bob human
        register carol human
        register oracle-1 oracle
        # The examples are about prop_17 and prop_18.
        for id in {1..17}; do aegis propose --quiet --title "Draft $id" >/dev/null; done
        aegis propose --quiet --title 'Draft 18' --agent alice --key alice.pem
        ;;
    'aegis registrar serve '*)
        $line >>"$machines/registrar.log" 2>&1 &
        until_true 'the registrar answers' curl -sf http://127.0.0.1:8010/
        ;;
    'aegis registrar invite '*) run "$line" >/run/link ;;
    "aegis join 'http"*)
        run "aegis join '$(cat /run/link)' ${line#*\' }"
        leave Ann
        ;;
    'aegis registrar pending')
        aegis join http://127.0.0.1:8010 --key eve.pem --name Eve || [ $? = 5 ]
        run "$line"
        ;;
    'aegis registrar approve KID '*)
        run "${line/KID/$(aegis -o json registrar pending | json '[0]["kid"]')}"
        aegis join http://127.0.0.1:8010 --key eve.pem --name Eve
        leave Eve
        ;;
    'aegis agent register bea --space board '*)
        aegis keygen bea.pem >/dev/null
        run "$line"
        ;;
    'aegis space role 9f2c01d4e8a7b365.bea '*)
        space=$(aegis -o json space show board | json '["id"]')
        run "${line/9f2c01d4e8a7b365/$space}"
        ;;
    'aegis space export '* | 'aegis verify --export '*)
        run "$line --accept-founding founding.json --accept-founding founding-2.json"
        ;;
    *' --watch') timeout 2 $line || [ $? = 124 ] ;;
    # remedies.rs runs this.
    *' --replaces '*) ;;
    'aegis init --dir /secure/cluster --add-node --standby'*)
        run "$line"
        move_and_start
        aegis cluster add-learner 6 --name node-6 --peer-address 10.0.0.5:8014 --api-address 10.0.0.5:8013
        until_true 'the standby has the log' members 5
        ;;
    'aegis init --dir /secure/cluster --add-node'*)
        run "$line"
        move_and_start
        ;;
    'aegis cluster add-learner'*)
        run "$line"
        until_true 'the new node has the log' members 5
        ;;
    'aegis cluster replace 2 --with 5'*)
        agree "$line" | tee /run/last
        change=$(grep -o 'prop_[0-9]*' /run/last | head -n 1)
        vote "$change"
        aegis proposal certificate "$change" --wait --out change.certificate
        until_true 'node 5 has replaced node 2' \
            bash -c "$line --yes | grep 'has replaced'"
        stop 2
        ;;
    'aegis cluster move 2'*)
        # Node 3 moves, since node 2 is gone.
        line=${line//move 2/move 3}
        stop 3
        sed -i '/^\[api\]/,$ s/10\.0\.0\.3/10.0.1.2/' "$machines/3/node.toml"
        start 3
        run "$line"
        until_true 'node 3 is found at its new address' members 5
        ;;
    'aegis cluster remove 5')
        agree "${line/5/6}"
        stop 6
        ;;
    *' --through "$THROUGH"'*) ;; # machines.sh runs these.
    'aegis cluster folder seat-key') ;; # On the nodes, with the command that follows.
    'aegis committee rotate-key '*)
        line=${line/node-2/node-1}
        run "${line%% --public-key*} --public-key '$(jwk_of 1)'"
        ;;
    'aegis committee found --out founding.json')
        decide 'Before the loss'
        aegis snapshot save /run/before.snapshot
        all_machines_are_lost
        aegis restore /run/before.snapshot --operator /secure/cluster/operator \
            --host 10.0.0.1 --host 10.0.0.2 --host 10.0.0.3 --host 10.0.0.4
        move_and_start
        until_true 'the restored cluster has four members' members 4
        agree "$line"
        decide 'After the founding'
        ;;
    'aegis committee found '*' --seat ...') found_the_first "$line" ;;
    # Node 3 has moved there, since node 2 is gone.
    'aegis init --dir /secure/cluster --renew 2 --host 10.0.1.2') renew "${line/renew 2/renew 3}" ;;
    'aegis init --dir /secure/cluster --renew '*) renew "$line" ;;
    'aegis init --dir /secure/cluster --renew-authority')
        run "$line"
        exchange_authority
        ;;
    # The cluster was restored before, so that its tokens have higher numbers.
    'aegis token revoke tok_1') run "${line/tok_1/$(aegis -o json token list | json '["tokens"][0]["token_id"]')}" ;;
    # A node that has just started is not reached at once.
    'aegis cluster level '*) until_true "$line works" ${line% --without 5} ;;
    'aegis restore --from-nodes')
        decide 'Before the recovery'
        for id in 1 2 3 4; do stop "$id"; done
        run "$line --through 'cd $machines/\$(echo {host} | cut -d. -f4) &&'"
        for id in 1 2 3 4; do start "$id"; done
        until_true 'the recovered cluster has four members' members 4
        decide 'After the recovery'
        ;;
    'aegis restore '*)
        all_machines_are_lost
        run "$line"
        move_and_start
        until_true 'the restored cluster has four members' members 4
        agree "aegis committee found --out founding-2.json"
        ;;
    # Another program takes the place of age, which tests do not need. The file's name contains the second.
    *' -- age '*) until_true 'the next second has begun' ${line%% -- *} -- gzip ;;
    # A folder takes the place of the object store.
    *" --upload 'rclone "*) run "${line%% --upload *} --upload 'cat >/backup/{name}'" ;;
    # It may find something in a cluster that has just been restored.
    'aegis doctor') $line || [ $? = 5 ] ;;
    'aegis doctor --config '*) (on 1 ${line/node.toml//var/lib/aegis/node.toml}) ;;
    *' --head 4f0c...') run "${line/4f0c.../$(aegis -o json audit verify | json '["head"]')}" ;;
    'aegis audit checkpoint '*)
        decide 'For a checkpoint'
        until_true 'there is a checkpoint' aegis audit checkpoint
        # The seat of node 2 was given to another, and two committees were founded.
        run "$line --committee-certificates change.certificate \
            --accept-founding founding.json --accept-founding founding-2.json"
        ;;
    'aegis cluster promote '* | 'aegis cluster correct-time') agree "$line" ;;
    *) run "$line" ;;
    esac
}

# Somebody who wants only three nodes, votes over HTTP, Prometheus and backups must not meet the other features.
follow_the_plain_case() {
    local others='drafts|shared state|signers?|seals?|federations?|mirrors?|gossip|advice|outcomes|quantum|standing votes?|sybil'
    local status=0
    cd "$(mktemp -d)"
    use_a_plain_cluster "$1" 2>&1 | tee shown
    grep -iE "(^|[^a-z0-9])($others)($|[^a-z0-9])" shown \
        "$project"/docs/{scripts,http,monitoring}.md "$project"/docs/operations/{setup,limits,health,https,encryption}.md \
        "$project"/docs/operations/{backups,restores,audit-log,nodes,committee,node-certificates,upgrade,problems}.md \
        "$project"/docs/operations/{logs,services}.md "$project"/docs/reference/metrics.md \
        "$project"/config/{aegis.example.toml,prometheus/{prometheus,alerts}.yml,systemd/aegis{,-backup}.service} >&2 ||
        status=$?
    [ "$status" = 1 ] || fail 'the plain case meets other features'
    rm -rf "${machines:?}"/* /secure/cluster /backup/*
    cd /run/operator
}

# Prints everything that the program shows.
use_a_plain_cluster() {
    local words
    run "$1"
    move_and_start
    until_true 'three nodes run' members 3
    register alice human
    (
        # As the page says, a request that fails is sent again.
        curl() { until_true "curl $* works" command curl --fail-with-body "$@" && cat /run/last; }
        # shellcheck source=tests/it/support/blocks.sh
        . "$project/tests/it/support/blocks.sh"
        eval "$(blocks "$project/docs/http.md" 3 4 1 | as_bob_with_token)"
    ) | tee decided
    [ "$(tail -n 1 decided)" = '"approved"' ] || fail "the proposal is not approved: $(cat decided)"
    run 'aegis propose --open --title Dinner && aegis proposal show prop_2 && aegis proposal && aegis results prop_1'
    run 'aegis status && aegis -o json status && { aegis doctor || [ $? = 5 ]; }'
    run 'aegis snapshot save --into /backup && aegis snapshot status /backup/*.aegis'
    curl -sf --cacert /secure/cluster/ca.pem https://10.0.0.1:8003/metrics
    cat "$machines/1/node.toml" "$machines"/*.log
    find "$machines" /secure /backup
    all_machines_are_lost
    run 'aegis restore /backup/*.aegis --operator /secure/cluster/operator --host 10.0.0.1'
    aegis -h
    for words in init serve status doctor cluster snapshot\ {save,restore} restore agent propose vote 'proposal list'; do
        run "aegis $words -h"
    done
}

# A script takes the place of ssh, which joins its arguments and gives them to a shell. The cluster is not used further.
let_nodes_make_their_keys() {
    mkdir -p /run/own/10.0.0.{1..3}
    cat >/run/own/ssh <<'END'
#!/bin/bash
exec unshare --mount sh -c "mount --bind /run/own/${1#*@} /var/lib/aegis && ${*:2}"
END
    chmod +x /run/own/ssh
    PATH=/run/own:$PATH run "${1/secure/run/own}"
    for id in 1 2 3; do aegis cluster config check "/run/own/10.0.0.$id/node.toml"; done
    rm -r /run/own
}

exchange_authority() {
    local id
    authority_to_all() {
        for id in $(running); do cp /secure/cluster/ca.pem "$machines/$id/ca.pem"; done
        hang_up $(running)
    }
    authority_to_all
    for id in $(running); do
        aegis init --dir /secure/cluster --renew "$id" --host "10.0.0.$id" >/dev/null
        mv -f /secure/cluster/renewed-"$id"/* "$machines/$id/"
        rmdir /secure/cluster/renewed-"$id"
    done
    hang_up $(running)
    # The second certificate is that of the old authority.
    sed -i '/END CERTIFICATE/q' /secure/cluster/ca.pem
    authority_to_all
    for id in $(running); do
        stop "$id"
        start "$id"
        until_true "node $id is believed with its new certificate" members 4
    done
    decide 'Under another authority'
}

# A cluster without a committee, on the machines of the other one, which waits.
found_the_first() {
    local id proposal seats=() waiting=$(running) earlier=("${voters[@]}")
    for id in $(running); do stop "$id"; done
    mv "$machines" /run/waiting && mkdir "$machines"
    mv /secure/cluster /secure/waiting
    cd "$(mktemp -d)"
    run 'aegis init --no-committee --dir /secure/cluster --host 10.0.0.1 --host 10.0.0.2 --host 10.0.0.3'
    move_and_start
    until_true 'a cluster without a committee runs' members 3
    (
        # shellcheck source=tests/it/support/blocks.sh
        . "$project/tests/it/support/blocks.sh"
        eval "$(blocks "$project/docs/http.md" 3 5)"
    ) | grep '"agent_id": "demo-1"'
    register alice human
    voters=(alice)
    proposal=$(aegis propose --quiet --open --title 'Open before')
    for id in 1 2 3; do
        seats+=(--seat "node-$id=$(jwk_of "$id")")
    done
    aegis committee found --out founding.json "${seats[@]}" --yes
    vote "$proposal"
    aegis proposal certificate "$proposal" --wait --out it.certificate
    run 'aegis verify it.certificate --genesis /secure/cluster/genesis.json --accept-founding founding.json'
    ! aegis verify it.certificate --genesis /secure/cluster/genesis.json 2>/run/last
    grep -e --accept-founding /run/last

    for id in $(running); do stop "$id"; done
    rm -rf "$machines" /secure/cluster
    mv /run/waiting "$machines"
    mv /secure/waiting /secure/cluster
    cd /run/operator
    voters=("${earlier[@]}")
    for id in $waiting; do start "$id"; done
    until_true 'the other cluster is back' members 4
}

# PAGE#HEADING stands for one section.
print_pages() {
    for page in "${pages[@]}"; do
        if [[ $page == *#* ]]; then sed -n "/^#* ${page#*#}$/,/^#/p" "${page%#*}"; else cat "$page"; fi
    done
}

mapfile -t commands < <(print_pages | awk '/^```/ { fenced = !fenced }
    !fenced && /^    (aegis|export) / { print substr($0, 5) }')
[ "${#commands[@]}" -gt 40 ] || fail "the manual has ${#commands[@]} commands"
for command in "${commands[@]}"; do follow "$command"; done
echo "followed ${#commands[@]} commands"
