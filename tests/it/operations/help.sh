#!/usr/bin/env bash
# Runs the examples of the help and docs/http.md. They use the default ports, so the script has a network of its own.
[ "${1-}" = inside ] || exec unshare --map-root-user --net bash "$0" inside
# shellcheck source=tests/it/support/outputs.sh
. "${0%/*}/../support/outputs.sh"
# shellcheck source=tests/it/support/blocks.sh
. "${0%/*}/../support/blocks.sh"
ip link set lo up
export TMPDIR=$PWD
page=${0%/*}/../../../docs/http.md

example() { aegis "$@" -h | sed -n '/^Example:/,/^$/ s/^  //p'; }
# Runs commands, whose output must contain a text.
prints() {
    eval "$2" >printed
    grep -qF -- "$1" printed || fail "$2: $(<printed)"
}

# Runs the five lines with one mistake. Their first complaint must name it.
mistake() {
    bash -c "$(blocks "$page" 1 | sed "$1; s/wait=30s/wait=1s/")" >printed 2>&1 || true
    grep -m1 -iE 'error|detail|could not|^"' printed | grep -qF -- "$2" || fail "$1: $(<printed)"
}

for start in "$(example dev)" "$(example | sed -n 1p)"; do
    : >dev.txt
    eval "exec $start" >dev.txt &
    eventually grep -q Ctrl-C dev.txt
    (
        eval "$(sed -n '/^Paste/,/^Then/ s/^  //p' dev.txt)"
        prints approved "$(example | tail -n +2)"
        prints '1 for, 0 against' "$(example verify)"
        prints '"approved"' "$(blocks "$page" 1)"
        prints '"choice": "for"' "$(blocks "$page" 2)"
        prints 'bob attested' "$(blocks "$page" 4)"
        prints '"rejected"' "$(blocks "$page" 1 | sed 's/demo-1/bob/; s/"for"/"against"/')"
        export API ADMIN
        mistake '1s/demo-1/nobody/' nobody
        mistake '2s/demo-1/nobody/' nobody
        mistake '3s/demo-1/nobody/' nobody
        mistake '4s/signature/signatur/' signatur
        mistake '5s/wait=/wiat=/' wiat
    )
    kill $! && wait $!
done
[ "$(sed -n '/^Then/,$ s/^  //p' dev.txt)" = "$(blocks "$page" 1)" ] || fail 'dev and the manual have different lines'

prints 'Created cluster' "$(example init)"
for id in 1 2 3; do eval "exec $(example serve | sed "s/node-1/node-$id/")" >"node-$id.log" 2>&1 & done
for port in 8003 8013 8023; do eventually curl -fs "http://127.0.0.1:$port/readyz"; done
export AEGIS_TOKEN_FILE=cluster/operator/admin.token
prints leader "$(example status)"
prints kid "$(example keygen)"
prints alice "$(example agent)"
prints alice.token "$(example token)"
prints prop_1 "$(example propose)"
! aegis results prop_1 --wait --timeout 1 || fail 'an open vote has ended the wait'
prints recorded "$(example vote)"
prints approved "$(example results)"
prints 'Repair the roof' "$(example proposal)"
prints monday.aegis "$(example snapshot)"
prints node "$(example restore)"
eventually eval "$(example cluster)"
get '.leader == 2' status
eventually eval "$(example doctor)"
