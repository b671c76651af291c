# shellcheck shell=bash
# blocks <page> <number>...: prints these blocks of shell commands of a page.
blocks() {
    local number
    for number in "${@:2}"; do
        awk -v wanted="$number" '/^```$/ { inside = 0 } inside && count == wanted; /^```sh$/ { inside = 1; count++ }' "$1"
    done
}

# Changes the five lines of docs/http.md as that page says for one's own cluster.
# shellcheck disable=SC2016
as_bob_with_token() { sed -E 's/demo-1/bob/; s/curl -s "?.API[^ ]*\/(ballot|results)[^ ]*/& -H "$ADMIN"/'; }
