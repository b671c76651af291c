#!/usr/bin/env bash
# services.sh <interpreter> <program>: gives a program a space with the rules for services, and nodes that lie.
here=${0%/*}
# shellcheck source=tests/it/support/outputs.sh
. "$here/../it/support/outputs.sh"
start_dev

# Creates a space with one member, and prints the member's id.
member_of() {
    aegis space create "$@" --rules services >&2
    aegis keygen "$1.pem" >&2
    get .agent_id agent register service --space "$1" --key "$1.pem"
}

agent=$(member_of shop)
other=$(member_of other --public)
export AEGIS_AGENT=$other AEGIS_KEY_FILE=other.pem
proposal=$(aegis parameter propose checkout 77 --quiet)
aegis vote "$proposal" for
eventually aegis parameter get checkout

node "$here/lying-nodes.mjs" "$AEGIS_ENDPOINT" "${other%.*}" >liar &
eventually test -s liar
export PYTHONPATH=$here/../../clients/python PYTHONDONTWRITEBYTECODE=1
timeout 120 "$1" "$here/$2" "$AEGIS_ENDPOINT" "$(<liar)" "$AEGIS_GENESIS" "$agent" shop.pem "${other%.*}"

# The command goes on from the cursor that the program has saved before the last verdict.
unset AEGIS_AGENT AEGIS_KEY_FILE
aegis verdict follow --space shop --cursor cursor >followed &
eventually test -s followed
[ "$(jq -r .id followed)" = "0/${agent%.*}/6" ] || fail "$(<followed)"
