# shellcheck shell=bash
# Shared by bin/release-rehearsal and bin/release-check, after bin/build-env.sh.

for tool in git gpg node npm perl python3; do
  command -v "$tool" >/dev/null || fail "$tool not found; install it and add it to the PATH"
done

# Makes Maven use the new local repository $1, which shares the user's downloads but has no Latchkey artifacts.
use_private_maven_repository() {
  local shared=$HOME/.m2/repository group
  mkdir -p "$1/io/latchkey"
  for group in "$shared"/* "$shared"/io/*; do
    if [ -d "$group" ] && [ ! -e "$1${group#"$shared"}" ]; then ln -s "$group" "$1${group#"$shared"}"; fi
  done
  export MAVEN_OPTS="$MAVEN_OPTS -Dmaven.repo.local=$1"
}
