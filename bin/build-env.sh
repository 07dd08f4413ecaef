# shellcheck shell=bash
# Environment shared by bin/test and bin/lint. The caller sets $home to the project root.

fail() {
  echo "${0##*/}: $1" >&2
  exit 1
}

java=${JAVA_HOME:+$JAVA_HOME/bin/}java
command -v "$java" >/dev/null || fail "$java not found; install JDK 25 or later, or correct JAVA_HOME"
command -v mvn >/dev/null || fail "mvn not found; install Maven 3.10 or later"
cd "${home:?}" || exit
mkdir -p target

# Maven does not run long enough for the optimizing JIT compiler to pay off, so .mvn/jvm.config turns it off. It also
# raises the resulting limit of 48 MB for compiled code, which Error Prone exhausts. The collector is chosen here, because
# a user's own choice would conflict with that file.
export MAVEN_OPTS="-XX:+UseSerialGC -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages ${MAVEN_OPTS:-}"

# Tools that '.ci/tools install' unpacks instead of installing system-wide.
export PATH="$PATH:$home/target/tools/bin"
export PYTHONPATH="$home/target/tools/python${PYTHONPATH:+:$PYTHONPATH}"

# Debian keeps mariadbd and postgres out of a user's PATH.
add_database_servers_to_path() {
  local directory
  for directory in /usr/sbin {/usr,/opt/latchkey-postgresql}/lib/postgresql/*/bin; do
    if [ -d "$directory" ]; then PATH=$PATH:$directory; fi
  done
}
add_database_servers_to_path
