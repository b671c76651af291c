#!/usr/bin/env bash
# rollout_apply.sh FILE: keeps the decided value of `checkout` in a file.
set -euo pipefail
aegis parameter watch checkout --quiet | while read -r percent; do
    echo "$percent" >"$1.new"
    mv "$1.new" "$1"
done
