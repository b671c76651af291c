# shellcheck shell=bash
# Separate hosts for a script that runs as root in own-root.sh.
#
# Host N is a network namespace with the address 10.0.0.N and an sshd. Its processes belong to the user `aegis`. They see their own
# disk at /var/lib/aegis, and neither another host's disk nor the operator's files.
PATH=/program:$PATH
page=/project/docs/operations/three-nodes.md
mapfile -t hosts < <(seq "${HOSTS:-5}")
mkdir -p /disks /secure /backup /var/lib/aegis /run/{netns,pids,logs,sshd} /root/.ssh
cd /secure || exit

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

# as_root_on <host> <command line>: becomes a process on a host.
as_root_on() {
    exec env -u AEGIS_ENDPOINT -u AEGIS_TOKEN_FILE -u AEGIS_CA_FILE \
        nsenter --net="/run/netns/host$1" unshare --mount bash -ec "
            mount --bind /disks/$1 /var/lib/aegis
            for other in /disks /secure /backup; do mount -t tmpfs none \$other; done
            cd /var/lib/aegis
            exec $2"
}

on() { as_root_on "$1" "setpriv --reuid 1500 --regid 1500 --clear-groups $2"; }

# start <host>...: runs the command of the unit that ships.
start() {
    local host
    for host; do
        on "$host" "$(sed -n 's|^ExecStart=||p' /project/config/systemd/aegis.service)" >>"/run/logs/$host" 2>&1 &
        echo $! >"/run/pids/$host"
    done
}

crash() {
    local host
    for host; do
        kill -9 "$(<"/run/pids/$host")"
        wait "$(<"/run/pids/$host")" 2>/dev/null || true
    done
}

lose_disk() {
    local host
    for host; do find "/disks/$host" -mindepth 1 -delete; done
}

# give <host> <file>...
give() { install --owner 1500 --mode 600 --target-directory "/disks/$1" "${@:2}"; }

# from_page <pattern>: prints the first command of the page that matches.
from_page() {
    grep -E "^    aegis .*$1" "$page" | sed -n '1s/^ *//p' | grep . || fail "the page has no command with $1"
}

# run <command line>: runs it on the operator's machine, and keeps its output for `said`.
run() {
    echo "\$ $1"
    bash -c "$1" </dev/null 2>&1 | tee /run/said || fail "$1"
}

said() { grep -qF -- "$1" /run/said || fail "the command did not say: $1"; }

json() { python3 -c 'import json, sys; it = json.load(sys.stdin); print(eval(sys.argv[1]))' "$1"; }

# refuses <exit code> <reason> <command line>
refuses() {
    run "$3; [ \$? = $1 ]"
    said "$2"
}

is_silent() {
    aegis -o json status | json "next(m['state'] for m in it['members'] if m['id'] == $1)" | grep -x silent
}

printf '%s\n' root:*:0:0::/root:/bin/sh sshd:*:1499:1499::/run/sshd:/bin/false aegis:*:1500:1500::/:/bin/sh >/run/passwd
mount --bind /run/passwd /etc/passwd
for key in /run/host-key /root/.ssh/id_ed25519; do ssh-keygen -q -t ed25519 -N '' -f "$key"; done
cp /root/.ssh/id_ed25519.pub /run/authorized-keys
echo "10.0.0.* $(</run/host-key.pub)" >/root/.ssh/known_hosts
printf '%s\n' 'HostKey /run/host-key' 'AuthorizedKeysFile /run/authorized-keys' 'PidFile none' 'SetEnv PATH=/program:/usr/bin' \
    'KexAlgorithms curve25519-sha256' 'LogLevel ERROR' >/run/sshd.conf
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
    install --directory --owner 1500 --mode 700 "/disks/$host"
    (as_root_on "$host" '/usr/sbin/sshd -f /run/sshd.conf -E /run/logs/sshd')
    until_true "host $host can be reached" ssh "aegis@10.0.0.$host" true
done
trap 'jobs -p | xargs --no-run-if-empty kill -9' EXIT
eval "$(grep '^    export ' "$page")"
