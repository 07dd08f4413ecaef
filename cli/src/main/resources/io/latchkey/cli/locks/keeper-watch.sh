# shellcheck shell=sh disable=SC2046,SC2086 # PID lists are split on purpose
# Reads a PID from standard input. If the input then closes without the line "over", terminates that process and its descendants.
# A further line lists processes whose grace period has already started, and which are killed immediately.
# $1: grace period before SIGKILL, in seconds.
trap '' INT TERM HUP QUIT
read -r pids && [ "$pids" != over ] || exit
left=$1
while read -r stopping; do
  [ "$stopping" != over ] || exit
  pids=$stopping left=0
done

# Prints each PID and its parent's. Reads /proc where it exists, because ps may not be installed.
processes() {
  [ -r /proc/self/stat ] || { ps -A -o pid= -o ppid=; return; }
  for stat in /proc/[0-9]*/stat; do
    { read -r line <"$stat"; } 2>/dev/null || continue
    rest=${line##*) }
    rest=${rest#* }
    echo "${line%% *} ${rest%% *}"
  done
}

# $1 and its descendants
tree() {
  echo "$1"
  echo "$list" | while read -r one parent; do
    if [ "$parent" = "$1" ]; then tree "$one"; fi
  done
}

trees() {
  for pid in $pids; do tree "$pid"; done
}

any_left() {
  for one in $all; do kill -0 "$one" && return; done
  return 1
}

list=$(processes)
all=$(trees)
kill $all
while [ "$left" -gt 0 ] && any_left; do
  sleep 1
  left=$((left - 1))
done
list=$(processes)
kill -9 $all $(trees)
