#!/usr/bin/env bash
# Destroys all machines under load, and restores on new ones from an S3 store, with the commands of the manual.
set -euo pipefail
HOSTS=6
source tests/it/support/hosts.sh
init=$(from_page 'init --dir')
page=/project/docs/operations/continuous-backups.md
export HOME=/root PYTHONPATH=/project/clients/python PYTHONDONTWRITEBYTECODE=1

# The service decides until a request fails, or so often. It prints the time of each verified decision.
cat >/run/service.py <<'END'
import os, sys, time
from pathlib import Path
from aegis_ledger import Client, Key
foundings = [it.read_text() for it in Path().glob("founding.json")]
aegis = Client(os.environ["AEGIS_ENDPOINT"].split(","), "alice", Key.from_pem(Path("alice.pem").read_text()),
               genesis=Path("cluster/genesis.json").read_text(), ca_file="cluster/ca.pem", foundings=foundings)
for _ in range(int(sys.argv[1])):
    proposal = aegis.propose({"type": "decision", "title": "Xylophone", "description": "", "content": {}, "open": True})
    aegis.vote(aegis.read(proposal), "for")
    assert aegis.verdict(proposal, within_s=90, content={}).carried
    print(time.time(), flush=True)
END

start_store() {
    mkdir -p /run/store /root/.config/rclone
    (cd /run/store && exec env AWS_ACCESS_KEY_ID=aegis AWS_SECRET_ACCESS_KEY=secret weed server -dir=. -ip=127.0.0.1 -ip.bind=127.0.0.1 -s3 -master.telemetry=false \
        -master.volumeSizeLimitMB=64 -volume.minFreeSpace=0) >/run/logs/store 2>&1 &
    store=$!
    printf '%s\n' '[store]' 'type = s3' 'provider = Other' 'endpoint = http://127.0.0.1:8333' 'no_check_bucket = true' \
        'access_key_id = aegis' 'secret_access_key = secret' >/root/.config/rclone/rclone.conf
    until_true 'the store has a bucket' rclone mkdir store:aegis-backups --s3-no-check-bucket=false --retries 1 --low-level-retries 1
}

follow() {
    bash -c "exec $1" >>/run/logs/follower 2>&1 &
    follower=$!
}

stored() { aegis -o json status | json 'it["backup"]["index"] or 0'; }

catches_up() {
    applied=$(aegis -o json status | json 'it["applied_index"]')
    until_true 'the store has every write' has_applied
}
has_applied() { (($(stored) >= applied)); }

unset AWS_CA_BUNDLE
start 1 2 3
start_store
run "$init --rules services --deciders alice"
aegis keygen alice.pem
until_true 'alice is registered' aegis agent register alice --type human --key alice.pem
age-keygen -o key.txt
RECIPIENT=$(age-keygen -y key.txt) && export RECIPIENT
line=$(from_page 'snapshot follow')
follow "$line"
python3 /run/service.py 1000000 >/run/decided 2>/run/logs/service &
service=$!
until_true 'the service has decided' test -s /run/decided
catches_up

# The store hangs, and the follower is killed in the middle of an upload.
kill -STOP "$store"
until_true 'the nodes know that writes are not stored' bash -c 'aegis status | grep -E "would cost ([3-9]|[1-9][0-9]+) s"'
kill -9 "$follower"
kill -CONT "$store"
follow "$line"
catches_up
run "$(from_page 'snapshot status')"
said 'NOT CHECKED'
run "$(from_page 'restore /backup --dry-run')"
said 'Save seat-key.pem'
said 'could not certify'
aegis -o json status | json 'it["backup"]["drilled_at"]' | grep -q T || fail 'the nodes do not know of the drill'
! grep -rq Xylophone /backup || fail 'the folder has a text in the clear'

promised=$(stored)
sleep "0.$RANDOM"
lost_at=$(date +%s.%N)
pkill -9 -P "$follower" || true
kill -9 "$follower" "$service"
crash 1 2 3
lose_disk 1 2 3
find /backup -mindepth 1 -delete

start 4 5 6
export AEGIS_ENDPOINT=https://10.0.0.4:8003,https://10.0.0.5:8003,https://10.0.0.6:8003
rclone copy store:aegis-backups /backup
restore=$(from_page 'restore /backup --through')
restore=${restore/--through/--host=10.0.0.\{4,5,6\} --through}
refuses 5 'backup' "${restore% -- *}"
run "$restore"
cp /run/said /run/restored
index=$(sed -n 's/^Restored .* up to index \([0-9]*\) .*/\1/p' /run/restored)
((index >= promised)) || fail "the nodes had counted on entry $promised, but the restore ends at $index"
last=$(date --date "$(sed -n 's/.*whose last write was at \([^ ]*\)\. .*/\1/p' /run/restored)" +%s.%N)
python3 -c "print(f'the loss has cost {$lost_at - $last:.1f} s')"
[ -z "$(find /secure -name '.aegis-restore-*')" ] || fail 'the restore has left clear data behind'

until_true 'the cluster has a leader' aegis proposal list
run "$(grep -m 1 '^  aegis committee found' /run/restored) --yes"
python3 /run/service.py 1
refuses 1 'accept-restore' "$line"
follow "${line/--into/$(grep -om 1 -- '--accept-restore [0-9]*' /run/restored) --into}"
catches_up
echo 'the service goes on'
