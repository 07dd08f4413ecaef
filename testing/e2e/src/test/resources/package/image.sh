#!/bin/sh
# Executes the archive's Dockerfile on an in-memory copy of this machine, and runs the image as Kubernetes does: read-only except for
# /tmp and the volume. The copy disappears with this process. Run it as root with unshare --mount.
# Arguments: the archive, and a directory to mount the copy in. Exits with 77 if the copy cannot be created.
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

# COPY copies the contents of a directory, and allows patterns that match nothing.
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
    *) echo "unsupported Dockerfile instruction: $step" && exit 1 ;;
  esac
done <Dockerfile

mount -t tmpfs -o "mode=$(stat --format %a "$copy$volume")" tmpfs "$copy$volume"
mount -t tmpfs -o mode=1777 tmpfs "$copy/tmp"
chmod a+r "$copy/opt/latchkey/lib/latchkey.jar" # changes the ctime, as pulling an image does
mount -o remount,ro "$copy"

# shellcheck disable=SC2086 # words of a command
for arguments in --version 'server --help'; do
  LATCHKEY_JAVA_OPTS='-Xmx256m -Xlog:class+load' LATCHKEY_COMMAND_JAVA_OPTS=-Xlog:class+load \
    chroot --userspec="$user" --groups= "$copy" $entry $arguments >"$2/classes"
  grep -q 'io.latchkey.cli.Main source: shared objects file' "$2/classes" ||
    { echo "latchkey $arguments does not use an AOT cache" && exit 1; }
done

# shellcheck disable=SC2086 # words of a command
exec env -u HOME -u USER chroot --userspec="$user" --groups= "$copy" env -C "$directory" $entry $command
