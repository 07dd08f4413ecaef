#!/bin/sh
# Does what the Dockerfile of the archive says, with a copy of this machine as the base, and runs the image as Kubernetes does: its root
# is read-only but for /tmp and the volume. The copy is in memory and goes with this process: run it by unshare --mount, as root.
# Arguments: the archive, and a directory to mount the copy in. Exit code 77: no such copy can be made.
set -eu
archive=$1
mount -t tmpfs tmpfs "$2" || exit 77
chmod 0755 "$2"
copy=$2/copy
mkdir "$2/changes" "$2/work" "$copy" "$2/context"
mount -t overlay overlay -o "lowerdir=/,upperdir=$2/changes,workdir=$2/work" "$copy" || exit 77
mount --rbind /proc "$copy/proc"
mount --rbind /dev "$copy/dev"
tar -xzf "$archive" -C "$2/context" --strip-components=1
cd "$2/context"

words() { echo "$1" | tr -d '[]",'; }

# COPY: directories by what is in them, and patterns that may find nothing.
copy_in() {
  to=
  for word in "$@"; do to=$copy$word; done
  mkdir -p "$to"
  while [ $# -gt 1 ]; do
    if [ -d "$1" ]; then cp -a "$1/." "$to"; elif [ -e "$1" ]; then cp -a "$1" "$to"; fi
    shift
  done
}

# shellcheck disable=SC2086 # COPY has several arguments
while read -r step arguments; do
  case $step in
    '' | '#'* | ARG | FROM | EXPOSE) ;;
    COPY) copy_in $arguments ;;
    RUN) chroot "$copy" sh -euc "$arguments" ;;
    USER) user=$arguments ;;
    WORKDIR) directory=$arguments ;;
    VOLUME) volume=$arguments ;;
    ENTRYPOINT) entry=$(words "$arguments") ;;
    CMD) command=$(words "$arguments") ;;
    *) echo "this test does not know what $step does" && exit 1 ;;
  esac
done <Dockerfile

mount -t tmpfs -o "mode=$(stat --format %a "$copy$volume")" tmpfs "$copy$volume"
mount -t tmpfs -o mode=1777 tmpfs "$copy/tmp"
mount -o remount,ro "$copy"
# shellcheck disable=SC2086 # words of a command
exec env -u HOME -u USER chroot --userspec="$user" --groups= "$copy" env -C "$directory" $entry $command
