# shellcheck shell=bash
# blocks <page> <number>...: prints these blocks of shell commands of a page.
blocks() {
    local number
    for number in "${@:2}"; do
        awk -v wanted="$number" '/^```$/ { inside = 0 } inside && count == wanted; /^```sh$/ { inside = 1; count++ }' "$1"
    done
}
