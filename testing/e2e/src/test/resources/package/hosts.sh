#!/bin/sh
# Hosts of their own on this machine, network namespaces behind one switch, which know each other by a hosts file. As root.
#   hosts.sh DIR up                       makes the switch; exit code 77 if that can't be done
#   hosts.sh DIR move HOST ADDRESS NAME   gives a host, made if need be, an address instead of the one that it had
#   hosts.sh DIR run HOST COMMAND...
#   hosts.sh DIR down                     removes all of it
set -eu
dir=$1 what=$2
shift 2
prefix=lk$(stat --format %i "$dir")
switch=$prefix-switch

case $what in
  up)
    ip netns add "$switch" || exit 77
    ip -n "$switch" link add switch type bridge || exit 77
    ip -n "$switch" link set switch up
    echo 127.0.0.1 localhost >"$dir/hosts"
    ;;
  move)
    host=$prefix-$1
    if ip netns add "$host" 2>/dev/null; then
      ip link add "port$1" netns "$switch" type veth peer name eth0 netns "$host"
      ip -n "$switch" link set "port$1" master switch up
      ip -n "$host" link set lo up
      ip -n "$host" link set eth0 up
    fi
    ip -n "$host" address flush dev eth0
    ip -n "$host" address add "$2/16" dev eth0
    # in place, since the hosts have this very file
    others=$(grep -v " $3\$" "$dir/hosts")
    printf '%s\n%s %s\n' "$others" "$2" "$3" >"$dir/hosts"
    ;;
  run)
    host=$prefix-$1
    shift
    # shellcheck disable=SC2016 # expanded by the inner shell
    exec ip netns exec "$host" sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' "$dir/hosts" "$@"
    ;;
  down)
    for host in $(ip netns list | cut -d " " -f 1 | grep "^$prefix-"); do ip netns del "$host"; done
    ;;
esac
