#!/usr/bin/env bash
# The first contact with new machines through a real sshd, and the usual mistakes in --through.
set -euo pipefail
HOSTS=3
source tests/it/support/hosts.sh
init=$(from_page 'init --dir')
start 1 2 3
for host in 1 2 3; do
    until_true "host $host waits" grep -q Waiting "/run/logs/$host"
    kill -HUP "$(<"/run/pids/$host")"
done

THROUGH='ssh aegis@{host} cd /var/lib/aegis &&' refuses 1 'in place of &&' "$init"
[ -z "$(find /secure -name '*.pem')" ] || fail "keys were made on the operator's machine"
THROUGH=${THROUGH/ssh/ssh -tt} refuses 2 'remove -t' "$init"

ssh-keygen -q -t ed25519 -N '' -f /run/wrong-key
THROUGH="echo >>/run/attempts; ${THROUGH/ssh/ssh -o BatchMode=yes -i /run/wrong-key}" refuses 1 'Permission denied' "$init"
[ "$(wc -l </run/attempts)" = 3 ] || fail 'a refused login was repeated'
THROUGH=${THROUGH/ssh/ssh -n} refuses 1 'remove -n' "$init"

rm /root/.ssh/known_hosts
ssh-keygen -q -p -a 1 -P '' -N sesame -f /root/.ssh/id_ed25519
python3 /project/tests/it/operations/logins.py "$init --timeout 5"
until_true 'the cluster has a leader' aegis proposal list
echo 'the nodes have started'
