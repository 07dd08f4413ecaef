#!/bin/sh
# Simulates hosts as network namespaces on one bridge, which resolve each other through a hosts file. Requires root.
#   hosts.sh DIR up                       creates the bridge; exits with 77 if that is not possible
#   hosts.sh DIR move HOST ADDRESS NAME   replaces a host's address, creating the host if necessary
#   hosts.sh DIR run HOST COMMAND...
#   hosts.sh DIR down                     removes the hosts and the bridge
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
    # in place, because this file is mounted into the hosts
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
