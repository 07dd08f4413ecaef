#!/bin/sh
# Installs the package, runs its service, restores a backup, upgrades and purges it in an in-memory copy of this machine, which
# disappears with this process. Run it as root with unshare --mount. Arguments: the package, and a directory to mount the copy in.
# Exits with 77 if the copy cannot be created.
set -eu
package=$1
mount -t tmpfs tmpfs "$2" || exit 77
copy=$2/copy
mkdir "$2/changes" "$2/work" "$copy"
mount -t overlay overlay -o "lowerdir=/,upperdir=$2/changes,workdir=$2/work" "$copy" || exit 77
mount --rbind /proc "$copy/proc"
mount --rbind /dev "$copy/dev"
mkdir -p "$copy/package"
cp "$package" "$copy/package/latchkey.deb"
unit=$copy/usr/lib/systemd/system/latchkey.service
log=$copy/package/service.log
service=
trap 'if [ -n "$service" ]; then kill "$service"; fi' EXIT

on_copy() { env -u JAVA_HOME chroot "$copy" "$@"; }
of_unit() { sed -n "s/^$1=//p" "$unit"; }

# Starts the service as systemd does, with the unit's user, directory and command, but on free ports.
start_service() {
  : >"$log"
  # shellcheck disable=SC2046 # words of a command
  env -u JAVA_HOME LATCHKEY_CLIENT_PORT=0 LATCHKEY_HTTP_PORT=0 LATCHKEY_HTTP_AUDIT_FILE=/var/log/latchkey/audit.json \
    chroot "$copy" env -C "$(of_unit WorkingDirectory)" setpriv --reuid "$(of_unit User)" --regid "$(of_unit User)" --clear-groups \
    $(of_unit ExecStart) >>"$log" 2>&1 &
  service=$!
  until grep -q 'is accepting clients' "$log"; do
    kill -0 "$service" 2>/dev/null || { service= && cat "$log" && exit 1; }
    sleep 0.1
  done
  LATCHKEY_API=$(sed -n 's/.*admin UI at \(http[^,]*\),.*/\1/p' "$log")
  export LATCHKEY_API
}

stop_service() {
  kill "$service"
  wait "$service" || true
  service=
}

# Registers this machine's JDK as a vendor's package would, because Debian 12 has no Java 25.
install -d -m 0755 "$copy/package/jdk/DEBIAN"
printf '%s\n' 'Package: test-jdk' 'Version: 25' 'Architecture: all' 'Maintainer: none' 'Description: none' \
  'Provides: java25-runtime-headless' >"$copy/package/jdk/DEBIAN/control"
on_copy sh -c 'dpkg-deb --build package/jdk package/jdk.deb && dpkg -i package/jdk.deb' >/dev/null

on_copy dpkg -i package/latchkey.deb
on_copy setpriv --reuid latchkey --regid latchkey --clear-groups latchkey config --config /etc/latchkey/latchkey.yaml
on_copy stat --format '%n: %U %a' /var/lib/latchkey /var/log/latchkey
if on_copy sh -c 'command -v systemd-analyze' >/dev/null; then on_copy systemd-analyze verify latchkey.service; fi

# as root, following the manual
start_service
on_copy latchkey put shop/greeting hello
on_copy latchkey backup /package/latchkey.backup
on_copy latchkey put shop/greeting changed
stop_service
on_copy stat --format '%n: %U %a' /var/log/latchkey/audit.json
if on_copy latchkey restore /package/latchkey.backup --data-dir /var/lib/latchkey; then exit 1; fi
on_copy latchkey restore /package/latchkey.backup --replace
start_service
echo "after the restore: $(on_copy latchkey get shop/greeting)"
stop_service

on_copy latchkey export zookeeper /package/zookeeper
rm -r "$copy/var/lib/latchkey/data"
on_copy latchkey import zookeeper /package/zookeeper
echo "imported: $(on_copy find /var/lib/latchkey/data/journal -maxdepth 0 -printf %u), of others: $(on_copy find /var/lib/latchkey ! -user latchkey)"

echo '# changed here' >>"$copy/etc/latchkey/latchkey.yaml"
on_copy dpkg -i package/latchkey.deb </dev/null
echo "after the upgrade: $(tail -n 1 "$copy/etc/latchkey/latchkey.yaml")"

# simulates a file that a command run by root left behind
touch "$copy/usr/share/latchkey/lib/latchkey-command-1.jsa"
on_copy dpkg --purge latchkey
echo "left: $(cd "$copy" && find etc usr/bin usr/lib/systemd usr/share var/lib var/log -name '*latchkey*' -not -path 'var/lib/dpkg/*')"
