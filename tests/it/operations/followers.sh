#!/usr/bin/env bash
# Follows the decisions of a space on `aegis dev`: in the results, over HTTP, with the commands, and with a webhook.
# shellcheck source=tests/it/support/outputs.sh
. "${0%/*}/../support/outputs.sh"
clients=${0%/*}/../../clients
start_dev

aegis space create shop --rules services >created
grep -q 'The rules are for services' created || fail "$(<created)"
aegis keygen shop.pem
agent=$(get .agent_id agent register service --space shop --key shop.pem)
space=${agent%.*}
token=$(curl -fsS -H "Authorization: Bearer $(<"$AEGIS_TOKEN_FILE")" --json "{\"agent_id\":\"$agent\"}" "$AEGIS_ENDPOINT/api/v1/consensus/tokens" | jq -er .token)
member() { AEGIS_AGENT=$agent AEGIS_KEY_FILE=shop.pem aegis "$@"; }
read_as_member() { curl -sS --max-time 30 -H "Authorization: Bearer $token" "$AEGIS_ENDPOINT/api/v1/consensus$1"; }
has() { local answer; answer=$(cat); jq -e "$1" <<<"$answer" >/dev/null || fail "$answer"; }

# The receiver refuses its first verdict once.
# shellcheck disable=SC2016 # The text is JavaScript.
node -e '
  let hasRefused = false;
  const server = require("node:http").createServer(async (request, response) => {
    const message = { id: request.headers["webhook-id"], ...await require("node:stream/consumers").json(request) };
    const refuses = message.type === "verdict.given" && !hasRefused;
    hasRefused ||= refuses;
    if (!refuses) require("node:fs").appendFileSync("received", `${JSON.stringify(message)}\n`);
    response.writeHead(refuses ? 500 : 204).end();
  }).listen(0, "127.0.0.1", () => console.log(String(server.address().port)));' >port &
eventually test -s port
cat >notify.toml <<END
[[webhook]]
name = "deploy"
url = "http://127.0.0.1:$(<port)/"
private = true
events = ["consensus.achieved", "vote.ended"]
verdicts = ["shop", "misspelt"]
END
aegis notify serve 2>notes &
notifier=$!
eventually test -s "notify/webhooks/deploy/verdicts-$space.json"
eventually grep -q 'the verdicts of misspelt wait' notes

propose() { member propose --title "To $1" --open --type configuration_change --content "{\"parameters\":{\"checkout\":$1}}" --quiet; }
pass() {
    member vote "$1" for
    member proposal verdict "$1" --wait --out "$1.verdict" || test -s "$1.verdict"
}
older=$(propose 50)
newer=$(propose 0)
pass "$newer"
eventually grep -qs verdict.given received
eventually grep -q '"last":"1"' "notify/webhooks/deploy/verdicts-$space.json"
kill "$notifier"
wait "$notifier" || true
pass "$older"
aegis notify serve 2>>notes &

# A proposal with a conflict is carried nowhere.
read_as_member "/proposals/$older/results" | has ".outcome == \"approved\" and .carried == false and .conflict == \"$newer\""
read_as_member "/proposals?carried=true&space=shop" | has "[.proposals[].proposal_id] == [\"$newer\"]"
of_type() { jq -sc "map(select(.type == \"$1\")) | unique_by(.id) | map(.data | [.proposal_id, .carried])" received; }
are_both() { [ "$(of_type "$1")" = "[[\"$newer\",true],[\"$older\",false]]" ] || { of_type "$1" >&2 && false; }; }
eventually are_both vote.ended
[ "$(of_type consensus.achieved)" = "[[\"$newer\",true]]" ] || fail "$(<received)"

# The webhook gets each verdict once, with a proof.
eventually are_both verdict.given
[ "$(jq -sc 'map(select(.type == "verdict.given").data.id)' received)" = "[\"0/$space/1\",\"0/$space/2\"]" ] || fail "$(<received)"
jq 'select(.type == "verdict.given").data | select(.carried).file' received >sent.verdict
echo '{"parameters":{"checkout":0}}' >content.json
aegis verify sent.verdict --genesis "$AEGIS_GENESIS" --space "$space" --content content.json

# A member's token reads its own space, and a reader that is ahead does not wait.
read_as_member '/parameters/checkout?after=9&wait=60s' | has '.parameter | .version == 1 and .value == 0'
read_as_member /parameters/checkout/history | has '.versions | length == 1'
read_as_member '/parameters/lost?after=1&wait=60s' | has '.detail | endswith("lost in the space shop")'
read_as_member '/parameters/checkout?space=default' | has '.detail | endswith("in the space default")'

# Followers say once why they wait.
node "$clients/lying-nodes.mjs" "$AEGIS_ENDPOINT" "$space" >liar &
eventually test -s liar
echo "$(sha256sum <"$AEGIS_GENESIS" | cut -d' ' -f1)/$space/0:2" >ahead.cursor
aegis verdict follow --space "$space" --timeout 2 --cursor ahead.cursor --endpoint "$(<liar)/busy,$(<liar)/restored" 2>stalled &
aegis parameter watch chekout --space shop --timeout 2 2>misspelt &
eventually grep -q "warning: still waiting: .*/busy.*has lost the verdicts 0/$space/2" stalled
eventually grep -q 'warning: still waiting: .*chekout in the space shop' misspelt

# An empty cursor is the beginning, and an erased document stops the feed unless that is allowed.
: >empty.cursor
follow=(aegis verdict follow --space "$space" --cursor empty.cursor --endpoint "$(<liar)/erased")
timeout 60 "${follow[@]}" >followed 2>stopped && fail "an erased document was skipped"
grep -q -- --allow-erased stopped || fail "$(<stopped)"
"${follow[@]}" --allow-erased >>followed &
eventually grep -q "0/$space/2" followed
[ "$(jq -sc 'map(.document == null)' followed)" = '[false,true]' ] || fail "$(<followed)"
[ "$(grep -c warning misspelt)" = 1 ] || fail "$(<misspelt)"

# The page lists the parameters of a public space, and their history.
aegis space create open --public --rules services
aegis keygen open.pem
AEGIS_AGENT=$(get .agent_id agent register service --space open --key open.pem)
export AEGIS_AGENT AEGIS_KEY_FILE=open.pem
proposal=$(aegis parameter propose banner 4711 --quiet)
aegis vote "$proposal" for
eventually aegis parameter get banner
for query in '' '&name=banner'; do
    curl -fsS "$AEGIS_ENDPOINT/parameters?space=open$query" >page
    [[ $(<page) == *4711* && $(<page) == *"$proposal"* ]] || fail "$(<page)"
done

node "$clients/parameter-tool.mjs" "$PWD/aegis" "$AEGIS_ENDPOINT" "$AEGIS_GENESIS" "$AEGIS_AGENT" "$PWD/open.pem"
