#!/usr/bin/env bash
# Runs every command to its success, with the outputs that MODE names. HOST is a free address, and SERVER accepts any request.
# A test in src/cli/tests/every_command.rs fails if a command has no row here.
# shellcheck source=tests/it/support/outputs.sh
. "${0%/*}/../support/outputs.sh"
MODE=$1 HOST=$2 SERVER=$3

start() {
    case $MODE in
    json) exec aegis --json "$@" >out 2>err ;;
    closed-out) exec aegis "$@" >&9 2>err ;;
    closed-err) exec aegis "$@" >out 2>&9 ;;
    full-out) exec aegis "$@" >/dev/full 2>err ;;
    esac
}

# Checks the exit code of a row: 1 for lost output in the modes that match a pattern, and otherwise 0.
check_exit() {
    local code=$1 failing=$2
    touch err
    if [[ $MODE =~ $failing ]]; then
        ((code == 1)) && grep -qE 'cannot write the output|Broken pipe|No space left' err && return
    else
        ((code == 0)) && return
    fi
    fail "${*:3}: exit code $code: $(<err)"
}

check_json() { [ "$MODE" != json ] || jq -es 'length > 0 and all(type | IN("object", "array"))' out >/dev/null || fail "$*: no JSON: $(<out)"; }

row() {
    local code=0
    (start "${@:2}") || code=$?
    check_exit "$code" "$@"
}

api() { curl -fsS -H "Authorization: Bearer $(<"$AEGIS_TOKEN_FILE")" "${AEGIS_ENDPOINT%%,*}/api/v1/consensus/$1"; }
accepted_commands() { api audit/export | awk '/"outcome":"ok"/ && !/"principal":"system"/ { n++ } END { print n + 0 }'; }

# The command prints a result. If it has an effect, the lines after the row depend on it.
shows() { row full-out "$@" && check_json "$@"; }
# Its text goes only to standard error.
notes() { row none "$@" && check_json "$@"; }
# Its output is its product.
delivers() { row out "$@" && check_json "$@"; }
# Its product is never JSON.
delivers_text() { row out "$@"; }
# Its standard output belongs to another program.
passes_on() { row none "$@"; }

# The command adds to the audit log.
changes() {
    local before
    before=$(accepted_commands)
    row full-out "$@"
    check_json "$@"
    (($(accepted_commands) > before)) || fail "$*: nothing has changed"
}

# The command runs until `stop`.
serves() {
    : >out
    start "$@" &
    SERVICE=$!
}

# The command prints its product until it is stopped, or until that is lost.
streams() {
    if [[ $MODE == *out ]]; then
        row out "$@"
    else
        : >out
        start "$@" &
        SERVICE=$!
        eventually test -s out
        stop
    fi
}

stop() {
    local code=0
    kill "$SERVICE"
    wait "$SERVICE" || code=$?
    check_exit "$code" "${1:-full-out}" "the service"
    check_json "the service"
}

has() { [ "$MODE" != json ] || jq -e "$1" out >/dev/null || fail "$1 is not in $(<out)"; }
answers() { eventually curl -fsS "http://$HOST:$1"; }
become() { export AEGIS_AGENT=demo-$1 AEGIS_KEY_FILE=$KEYS/demo-$1.pem; }
become_administrator() { unset AEGIS_AGENT AEGIS_KEY_FILE; }
propose() { aegis propose --quiet --title "Item $((BASH_LINENO[0]))" "$@"; }
newest() { get '.proposals | max_by(.proposal_id[5:] | tonumber).proposal_id' proposals --limit 100; }
vote() { for voter in "${@:3}"; do as "$voter" aegis vote "$1" "$2"; done; }
reaches() { eventually get ".status == \"$2\"" proposals show "$1"; }
in_hours() { date -u -d "$1 hours" +%FT%TZ; }

# Commands without a cluster
printf '2 1\n2 1 2 0\n1 2 1 0\n0\n"Ann"\n"Ben"\n"Chair"\n' >election.blt
shows election count election.blt
printf 'truth,ann,ben,cy\nyes,yes,yes,no\nno,no,yes,no\n' >answers.csv
shows panel measure answers.csv
shows keygen ann.pem
delivers keygen --show ann.pem
delivers_text completions fish
shows bench gossip --mirrors 4 --warmup 1m
mkdir own
delivers cluster folder keys --dir own
aegis cluster folder keys --dir own >own.json
aegis init --dir single --nodes 1 --node-keys own.json
tar -C single/node-1 -cf own.tar .
shows cluster folder take --dir own <own.tar
shows cluster config check own/node.toml

# The nodes of a plain cluster
shows init --dir c --nodes 1 --host "$HOST"
export AEGIS_ENDPOINT=http://$HOST:8003 AEGIS_TOKEN_FILE=$PWD/c/operator/admin.token AEGIS_REGISTRAR_KEY=$PWD/c/operator/registrar.pem
serves serve --config c/node-1/node.toml
answers 8003/readyz
stop none
NODES=()
node() {
    aegis serve --config "c/node-$1/node.toml" 2>"node-$1.log" &
    NODES+=($!)
}
node 1
answers 8003/readyz
shows status
shows cluster status
shows cluster autopilot
shows snapshot save backup
shows snapshot status backup
shows doctor --config c/node-1/node.toml
shows cluster doctor --config c/node-1/node.toml
mkdir followed
serves snapshot follow --into followed
eventually get .backup.is_followed status
stop none
shows cluster level
shows cluster level hold
test -e c/node-1/store/mark-level-held
shows cluster level release
test ! -e c/node-1/store/mark-level-held
shows cluster level raise
shows cluster correct-time
changes election import election.blt
has .proposal_id
changes bench --agents 4 --ballots 8 --connections 1 --duration 1s --warmup 0
shows init --dir c --add-node --standby --host "$HOST"
node 2
shows cluster add-learner 2 --name node-2 --peer-address "$HOST:8014" --api-address "$HOST:8013"
answers 8013/readyz
shows cluster move 2 --peer-address "$HOST:8014" --api-address "$HOST:8013"
shows cluster compare
shows cluster logs --recent
aegis init --dir c --add-node --standby --host "$HOST"
node 3
shows cluster replace 2 --with 3 --yes
get '[.members[].id] == [1, 3]' status
shows cluster promote 3 --yes --force
shows cluster transfer-leader 3 --wait
get '.leader == 3' status
AEGIS_ENDPOINT=http://$(get '.members[1].api_address' status)
shows cluster remove 1 --yes --force
get '[.members[].id] == [3]' status
kill "${NODES[@]}"
wait "${NODES[@]}"
INDEX=$(get '.data[0].position.index' cluster folder state --dir c/node-3)
delivers_text cluster folder log "$INDEX" "$((INDEX - 1))" --dir c/node-3
rm -r c/node-?
shows restore backup --operator c/operator --host "$HOST"
rm -r c/node-1/store
shows snapshot restore backup --to c/node-1/node.toml
test -d c/node-1/store
delivers cluster folder state --dir c/node-1
delivers cluster folder seat-key --dir own
delivers_text cluster folder backup 2000000000000 --dir c/node-1
cp -r c/node-1 earlier
aegis restore c/node-1
tar -C c/node-1/store --exclude 'replaced-*' -cf data.tar .
shows cluster folder take-data --dir earlier <data.tar
shows cluster folder retire 1 --dir earlier
unset AEGIS_ENDPOINT AEGIS_TOKEN_FILE

has_started() { [ -s out ] || curl -sS "$(cat aegis-dev-*/registrar/address)"; }
export TMPDIR=$PWD
serves dev --free-ports
eventually has_started
stop

# The rules of a new cluster with a committee
start_dev
get '.version += 1 | .appeal_window_s = 0 | .implementation_delay_s = 0' policy show significant >quick.json
changes policy install quick.json
get '.version += 1 | .arbiter = "demo-6" | .max_rounds = 2 | .tally_closes = true | .accuracy_when_verified = true
    | .implementation_delay_s = 0 | .open_proposals_per_author = 100' policy show standard >standard.json
aegis policy install standard.json
shows policy list
shows policy show standard
shows policy upgrade
changes policy allow-secret-votes
changes signer allow
changes cluster name-deciders demo-1,demo-2,demo-3
changes space role demo-1 manager
changes space group ops demo-1 demo-2

# A meeting, up to its last call
P=$(propose --open --type configuration_change --content '{"meeting_rules": {"notice_days": 0, "quorum_share": "1/4",
    "quorum_members": 0, "proxies": 2, "weighted": false, "only_noticed": false, "last_call_s": 15}}')
vote "$P" for 1 2 3 4 5 6
eventually get .executed_at proposals show "$P"
become 1
END=$(in_hours 2)
changes meeting create Assembly Hall demo-1 demo-2 --starts-at "$(date -u -d '15 seconds' +%FT%TZ)" --ends-at "$END"
has .meeting_id
shows meeting list
MEETING=$(api meetings | jq -er '.meetings[0].meeting_id')
changes meeting give-notice "$MEETING" '' --agenda Elections
motion() {
    aegis propose --print --deadline "$END" "$@" | jq ".metadata.aegis.meeting = \"$MEETING\"" >motion.json
    aegis propose --quiet --file motion.json
}
MOTION=$(motion --title Motion)
ELECTION=$(motion --title Chair --method plurality --tie undecided --options ann --options ben)
changes meeting attend "$MEETING"
as 2 aegis meeting attend "$MEETING"
as 3 aegis meeting attend "$MEETING"
become 4
changes meeting give-proxy "$MEETING" --holder demo-3
become 3
changes meeting accept-proxy "$MEETING" demo-4

# Drafts and shared state
become 1
shows draft create --title Lunch --text soup
has .id
D=$(get '.drafts[0].id' draft list)
shows draft list
shows draft show "$D"
shows draft edit "$D" --old soup --new rice
shows draft set "$D" --period 1h
shows draft comment "$D" tasty
shows draft suggest "$D" --old rice --new fish
shows draft accept "$D" "$(get '.suggestions[0].id' draft show "$D")"
shows draft reject "$D" "$(get .id draft suggest "$D" --old fish --new cake)"
shows draft support "$D"
shows draft editors "$D" --add demo-2
shows draft keep "$D" --name first
get '.kept != []' draft show "$D" --kept
get '.text == "fish" and .period_s == 3600 and .editors == ["demo-2"] and .comments != [] and .supporters != []' draft show "$D"
delivers draft export "$D"
aegis draft export "$D" >draft.json
notes draft delete "$D" --yes
get '.drafts == []' draft list
shows draft import draft.json
changes draft submit "$(get '.drafts[0].id' draft list)" --yes
P=$(newest)
aegis proposal review "$P"
shows proposal comment "$P" fine
get '.comments != []' proposal comment "$P"
notes shared create tags --type or-set
shows shared add tags a
aegis shared add tags b
shows shared remove tags b
get '.value == ["a"]' shared show tags
shows shared set colour red
shows shared show colour
notes shared delete colour --yes
get '.objects | length == 1' shared list
shows shared list

# Proposals and votes
changes proposal cancel "$P" --yes
delivers propose --title Lunch --print
delivers proposal create --title Lunch --print
changes propose --title Lunch --electorate demo-1,demo-2
has .proposal_id
P=$(newest)
changes proposal review "$P"
changes proposal open "$P"
changes vote "$P" for --reason tasty
shows proposal advice "$P"
become_administrator
changes analysis detect "$P" demo-1 0.1
changes proposal tally "$P"
delivers proposal certificate "$P" --wait
delivers proposal certificate "$P" --with-result --wait
delivers proposal bundle "$P" --wait
shows proposal bundle "$P" --out bundle
shows verify bundle
shows proposal
shows proposal list
shows proposal show "$P"
shows proposal rounds "$P"
shows results "$P"
shows search Lunch
become 2
changes proposal appeal create "$P" unfair
become_administrator
changes proposal appeal review "$P" fair
changes proposal appeal hear "$P" heard
changes proposal appeal decide "$P" unfair --revote
vote "$P" for 1 2
delivers proposal verdict "$P" --wait
shows proposal verdict "$P" --out verdict
shows verify verdict
changes proposal execute "$P"
changes proposal confirm-outcome "$P"
changes proposal confirm-outcome "$P" --answer against
changes analysis judge "$P" demo-1 --innocent
changes proposal report "$P" good
DECIDED=$P
P=$(propose --open --electorate demo-1,demo-2)
for round in 1 2; do
    eventually get ".round == $round" proposals show "$P"
    vote "$P" for 1
    vote "$P" against 2
done
become 6
changes proposal arbitrate "$P" because --approve
become_administrator
P=$(propose --open)
for voter in 4 5 6; do as $voter aegis vote "$P" for --reason bribed; done
changes analysis reasons --url "$SERVER" --model any --once
vote "$P" for 1 2 3
changes proposal resume "$P"
changes agent reset-reputations
P=$(propose --open --secret --rounds 1)
become 1
changes vote "$P" for
shows proposal ballot find "$P"
shows proposal ballot check "$P" for --seed "$(printf '%032d' 1)"
changes delegation create demo-2
shows delegation list
changes delegation revoke
changes delegation revoke-all

eventually aegis meeting open-vote "$MEETING" "$MOTION"
changes meeting cancel-vote "$MEETING" "$MOTION"
changes meeting open-vote "$MEETING" "$ELECTION"
vote "$ELECTION" ann 1
vote "$ELECTION" ben 2
changes meeting close-vote "$MEETING" "$ELECTION"

# Approvals
become_administrator
changes approval set-rule deploy ops 1 --overriders ops
changes approval require-signed-requests deploy
changes approval require-rules
changes approval allow-any-approvers
shows approval rules
become 1
changes gate --rule deploy --detach ticket -- touch ran
P=$(newest)
become 2
shows approval
shows approval list
shows approval show "$P"
changes approval approve "$P" --yes
become 1
passes_on gate --resume ticket
test -e ran
P=$(aegis gate --rule deploy --detach ticket -- true)
become 2
changes approval refuse "$P"
# The plain cluster has stopped, so the override stays in its file.
passes_on gate --rule deploy --override fire --endpoint "http://$HOST:8003" --timeout 1 -- true
changes approval send-override "$(jq -r .statement override-*.json)"
shows approval record-override override-*.json
test ! -e override-*.json
shows approval overrides
become_administrator
changes approval delete-rule deploy
changes policy set-tiers spending content.amount --over 1000=significant
changes policy require-open-votes spending
shows policy tiers
changes policy delete-tiers spending

# Signers and federations
approve_newest() {
    P=$(newest)
    as 2 aegis approval approve "$P" --yes
}
changes signer create prod --kind ssh --need 1 --of demo-2 --logins root --longest 1h
has .proposal_id
approve_newest
eventually aegis signer show prod
shows signer list
shows signer show prod
delivers signer key prod
notes signer sync prod
aegis signer key prod >id.pub
become 1
changes signer request prod id.pub --login root --for 10m --detach
approve_newest
delivers signer request --resume "$P" --out -
shows signer certificates prod
changes signer revoke-request "$P"
changes signer request-signature "$DECIDED" decisions
become_administrator
changes signer change prod --longest 2h
changes signer delete prod --yes
changes space create board --public --members 10
has .id
get '.quota.members == 10' space show board
aegis signer create north --kind ballot --of demo-2 --category significant --parent "$AEGIS_GENESIS" --relay demo-1
vote "$(newest)" for 2
eventually aegis signer show north
P=$(newest)
is_asked() { [ "$(newest)" != "$P" ]; }
(eventually is_asked && vote "$(newest)" for 2) &
become 1
changes federation join north --registrar-key "$AEGIS_REGISTRAR_KEY" --parent-space board --parent-token-file "$AEGIS_TOKEN_FILE"
serves federation serve --metrics-listen "$HOST:8101"
answers 8101/readyz
stop
become_administrator

# Agents and tokens
changes agent register ann --key ann.pem
has .kid
KID=$(get .kid keygen second.pem)
changes agent add-key ann --new-key second.pem
has ".kid == \"$KID\""
changes agent refuse-key ann "$KID" --agent ann --key ann.pem
changes agent revoke-key ann "$KID" --yes
changes agent rename ann Anna
changes agent report ann --phi 0.5 --coherence 0.5 --stability 0.5 --divergence 0.5 --consciousness-level 0.5
changes agent report-stake ann 5
changes agent appoint-operator ann
changes agent dismiss-operator ann
changes token create --agent ann --out ann.token
changes token create --role reader --out reader.token
has .token_id
shows token list
changes token revoke "$(get '.tokens[-1].token_id' token list)" --yes
shows agent list
shows agent show ann
shows agent export ann --out ann.jsonl
test -s ann.jsonl

# Servers for one agent
echo "exec aegis mcp --agent ann --key ann.pem --endpoint $AEGIS_ENDPOINT --genesis $AEGIS_GENESIS" >tools.sh
delivers_text mcp proxy --print-policy --of demo-2 -- sh tools.sh
echo '{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"test","version":"1"}}}' >hello
delivers mcp --agent ann --key ann.pem <hello
if [[ $MODE =~ out ]]; then
    delivers ui --agent ann --key ann.pem
else
    serves ui --agent ann --key ann.pem
    eventually test -s out
    eventually curl -sS "http://127.0.0.1:$(grep -oP 'localhost:\K\d+' out)"
    stop
fi
changes agent remove ann --yes

# The registrar and the notifier
serves registrar serve --listen "$HOST:8102" --metrics-listen "$HOST:8103"
answers 8103/readyz
stop
aegis registrar serve --listen "$HOST:8102" --metrics-listen "$HOST:8103" &
answers 8103/readyz
delivers registrar invite --id ben --name Ben
printf 'name\nEve\n' >people.csv
delivers registrar invite --file people.csv
changes registrar revoke ben
aegis registrar invite --id cy --name Cy
changes registrar revoke-invitation cy
shows registrar invited
shows registrar mail board --mails-a-day 5
get '.mails_a_day == 5' registrar mail board
for name in dan fay; do aegis join "http://$HOST:8102" --key $name.pem --name $name || (($? == 5)); done
shows registrar pending
shows registrar approve "$(get .kid keygen --show dan.pem)" --id dan
shows registrar refuse "$(get .kid keygen --show fay.pem)"
get '. == []' registrar pending
changes join "http://$HOST:8102" --key dan.pem --name dan
printf '[[webhook]]\nname = "hook"\nurl = "%s"\nprivate = true\n' "$SERVER" >notify.toml
serves notify serve --metrics-listen "$HOST:8104"
answers 8104/readyz
stop
shows notify status
shows notify test
shows notify resend hook "$(api decisions | jq '.decisions[0].index').0"

# Spaces and erasures
shows space list
shows space show board
shows space members board
changes space look board --title Board
changes space quota board --members 20
changes space policy board standard significant
aegis space create shop --rules services
aegis keygen shop.pem
delivers agent request bot --key shop.pem --space shop
aegis agent request bot --key shop.pem --space shop | aegis agent register --request - --space shop
changes parameter propose checkout 50 --space shop
aegis vote "$(newest)" for --agent bot --key shop.pem --space shop
eventually aegis parameter get checkout --space shop
delivers parameter get checkout --space shop
shows parameter list --space shop
shows parameter history checkout --space shop
streams parameter watch checkout --space shop
streams verdict follow --space shop
aegis space create lab
changes panel install lab
shows panel show --space lab
aegis space create empty
changes space rename empty nothing
changes space remove nothing --yes
changes erasure set-retention board standard --days 30
changes erasure set-ballot-retention board --days 4w
changes erasure erase-texts demo-1
has .erasure_id
E=$(get '.erasures[0].erasure_id' erasure list)
shows erasure list
shows erasure show "$E"
changes erasure suspend "$E" --until "$(in_hours 1)"
changes erasure resume "$E"
changes erasure withdraw "$E"
changes erasure erase-proposal "$DECIDED" --yes
changes space close board --yes
changes space delete board --yes

# Analyses and audits
shows analysis summary
shows analysis participation
shows analysis agreement
shows analysis blocs
shows analysis clusters
shows analysis timeliness
shows analysis conflicts
shows analysis deadlocks
shows analysis health
shows analysis outcomes
shows analysis newcomers
shows analysis tipped demo-1
shows audit verify
delivers audit export
shows audit proof 1
shows audit consistency 1
delivers audit checkpoint
delivers audit checkpoint --verify
shows space export default --dir export
changes space record-export default --dir export
shows mirror --from "$AEGIS_ENDPOINT" --once
serves mirror --from "$AEGIS_ENDPOINT" --listen "$HOST:8105"
answers 8105/
stop
shows mirror forget "$DECIDED"
has .removed
changes bench decisions --agents 2 --decisions 1
changes bench approvals --approvals 1 --open 1
# These start clusters of their own, which takes too long for all modes.
if [ "$MODE" = json ]; then
    shows bench signatures --signatures 1
    shows bench local --connections 1 --duration 1 --ballots 10
    shows bench federation --bodies 2 --members 2 --decisions 1
    head -n 20 "${0%/*}/../../data/house-votes-84.csv" >house.csv
    shows demo --once --host "$HOST" --votes house.csv
fi

# The end of the meeting
eventually aegis proposal certificate "$ELECTION"
become 1
changes meeting record-lot "$MEETING" "$ELECTION" ann
changes meeting end "$MEETING"
changes meeting draft-minutes "$MEETING" "$(printf '%064d' 1)"
changes meeting revise-minutes "$MEETING" "$(printf '%064d' 2)" --replaces "$(api "meetings/$MEETING" | jq -er .minutes.digest)"
changes meeting sign-minutes "$MEETING" "$(api "meetings/$MEETING" | jq -er .minutes.digest)"

# The committee
become_administrator
aegis cluster name-deciders demo-4,demo-5,demo-6
become 1
changes cluster refuse-deciders
become_administrator
shows committee status
shows committee evidence
delivers committee keys
delivers committee keys --post-quantum
shows committee trust 1
SEAT=$(get '.members[0].name' committee status)
changes committee rotate-key "$SEAT" --out rotated.pem
changes committee add fifth --out fifth.pem
changes committee remove "$SEAT" --abandon-keys
shows committee found --seat "new=$(get '.jwk | tojson' keygen seat.pem)" --no-comparison --out founding.json --yes
get '.epoch > 0' committee status
