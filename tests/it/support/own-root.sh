#!/usr/bin/env bash
# own-root.sh <binary> <command...>: runs a command in a root folder of its own, where it can create and hide any folder.
#
# That root has the system's programs, the current folder as /project, and the binary as /program/aegis. So it does not
# matter where they are on the machine. The caller needs the right to mount.
set -euo pipefail
root=$(mktemp -d)
trap 'rmdir "$root"' EXIT

unshare --mount bash -euo pipefail -c '
    root=$0 binary=$1
    shift
    mount -t tmpfs -o mode=755 none "$root"
    for folder in /bin /sbin /lib* /usr /etc /dev /proc /sys; do
        if [ -L "$folder" ]; then
            cp -P "$folder" "$root"
        else
            mkdir "$root$folder"
            mount --rbind "$folder" "$root$folder"
        fi
    done
    mkdir "$root"/{project,program,run,tmp}
    touch "$root/program/aegis"
    mount --bind "$binary" "$root/program/aegis"
    mount --rbind . "$root/project"
    exec chroot "$root" env --chdir=/project --unset=TMPDIR "$@"
' "$root" "$@"
