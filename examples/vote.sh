#!/bin/sh
# Casts a ballot. It needs OpenSSL 3 or newer, curl and jq.
#
#     vote.sh http://127.0.0.1:8003 prop_1 demo-1 demo-1.pem for
set -eu

fail() { echo "$*" >&2; exit 1; }
[ $# -eq 5 ] || [ $# -eq 6 ] || { echo "vote.sh ENDPOINT PROPOSAL AGENT KEY.PEM for|against|abstain [REASON]" >&2; exit 2; }
# LibreSSL, which macOS installs as `openssl`, and older versions of OpenSSL cannot create these signatures.
case $(openssl version) in
"OpenSSL "[3-9].* | "OpenSSL "[1-9][0-9]*.*) ;;
*) fail "vote.sh needs OpenSSL 3 or newer, but this is $(openssl version). On macOS, run:" \
    'brew install openssl jq; export PATH="$(brew --prefix openssl)/bin:$PATH"' ;;
esac
command -v jq >/dev/null || fail "vote.sh needs jq"

api=$1/api/v1/consensus proposal=$2 agent=$3 key=$4 choice=$5 reason=${6-}
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT

b64url() { openssl base64 -A | tr '+/' '-_' | tr -d '='; }
# Downloads a part of the proposal into a file with the same name.
read_part() {
    curl -sS --fail-with-body -o "$folder/$1" "$api/proposals/$proposal/$1" || fail "$(cat "$folder/$1")"
}
# These write a byte, a number as 8 bytes, a text after its length, and a digest in hexadecimal.
byte() { printf "\\$(printf %03o "$1")"; }
number() { for bits in 56 48 40 32 24 16 8 0; do byte $(($1 >> bits & 255)); done; }
text() { number "$(printf %s "$1" | wc -c)"; printf %s "$1"; }
digest() { for two in $(echo "$1" | sed 's/../& /g'); do byte "0x$two"; done; }
terms() { jq -r "$1" "$folder/terms"; }

# Check what is signed: compute the voting digest from the text that the voter sees.
for part in document terms ballot; do read_part "$part"; done
voting=$({
    text aegis/voting/1
    openssl dgst -sha256 -binary "$folder/document"
    for name in policy method threshold power; do text "$(terms ".$name")"; done
    number "$(terms .max_rounds)"
    number "$(terms 'if .critical then 1 else 0 end')"
    number "$(terms '.options | length')"
    terms '.options[] | "\(.id) \(.cost)"' | while read -r id cost; do text "$id"; number "$cost"; done
    number "$(terms .budget)"
    digest "$(terms .electorate_root)"
    number "$(terms .deadline_ms)"
} | openssl dgst -sha256 -r | cut -d' ' -f1)
[ "$(jq -r '.proposal + " " + .digest' "$folder/ballot")" = "$proposal $voting" ] ||
    fail "the node's ballot is for another text or other terms; nothing was signed"
jq -r .title "$folder/document" >&2
if [ "$(terms .method)" = confidence_weighted ] && [ "$(jq -n --arg text "$reason" '$text | length')" -lt 20 ]; then
    fail "this vote is weighted by confidence, so add a REASON of at least 20 characters; nothing was signed"
fi

# The key's id is its RFC 7638 thumbprint. The DER form of a public key ends with its 32 bytes.
x=$(openssl pkey -in "$key" -pubout -outform DER | tail -c 32 | b64url)
kid=$(printf '{"crv":"Ed25519","kty":"OKP","x":"%s"}' "$x" | openssl dgst -sha256 -binary | b64url)

# The signed claims are those from the node, and those that the voter adds.
claims=$(jq -c --arg sub "$agent" --arg choice "$choice" --arg jti "$(openssl rand -hex 16)" \
    '. + {sub: $sub, choice: $choice, confidence: "0.99", jti: $jti, iat: (now | floor)}' "$folder/ballot")
if [ -n "$reason" ]; then
    hash=$(printf %s "$reason" | openssl dgst -sha256 -r | cut -d' ' -f1)
    claims=$(printf %s "$claims" | jq -c --arg hash "$hash" '.justification_sha256 = $hash')
fi
header=$(printf '{"alg":"EdDSA","typ":"aegis-vote+jws","kid":"%s"}' "$kid")
signed=$(printf %s "$header" | b64url).$(printf %s "$claims" | b64url)

# openssl can sign with Ed25519 only from a file. If this fails, the script ends here.
printf %s "$signed" >"$folder/message"
openssl pkeyutl -sign -rawin -inkey "$key" -in "$folder/message" -out "$folder/signature"
signature=$signed.$(b64url <"$folder/signature")

jq -n --arg signature "$signature" --arg justification "$reason" '{$signature, $justification} | del(.[] | select(. == ""))' |
    curl -sS --fail-with-body -H 'Content-Type: application/json' "$api/votes" --data @-
echo
