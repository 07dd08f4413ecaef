# shellcheck shell=sh disable=SC2046,SC2086 # PID lists are split on purpose
# Reads a command's PID from standard input. If the input closes without the line "over", terminates the command's processes.
# A further line lists processes whose grace period has already started, and which are killed immediately.
# $1: grace period before SIGKILL, in seconds. $2: the ID in the marker variable (see CommandProcesses). $3: the command's session.
trap '' INT TERM HUP QUIT
exec >/dev/null # The command can start now.
grace=$1 marker=_LATCHKEY_RUN_$2= session=$3 pids=''
while read -r line; do
  [ "$line" != over ] || exit
  [ -z "$pids" ] || grace=0
  pids=$line
done

# Prints PID:PARENT:SESSION for each process, except zombies, which PID 1 may never reap. Reads /proc where it exists, because ps may not be installed.
processes() {
  if [ ! -r /proc/self/stat ]; then
    ps -A -o pid= -o ppid= -o stat= | while read -r pid parent state; do
      [ "${state#Z}" != "$state" ] || echo "$pid:$parent:"
    done
    return
  fi
  for stat in /proc/[0-9]*/stat; do
    { read -r line <"$stat"; } 2>/dev/null || continue
    set -- ${line##*) }
    # A process whose main thread has exited has the same state, but other threads.
    [ "$1:${18}" = Z:1 ] || echo "${line%% *}:$2:$4"
  done
}

# Prints the processes of the command's session that have the marker.
marked() {
  files=''
  for each in $list; do
    case $each in *:"$session") files="$files /proc/${each%%:*}/environ" ;; esac
  done
  [ -n "$files" ] || return
  grep -ls "$marker" $files | while IFS=/ read -r _ _ pid _; do echo "$pid"; done
}

# Adds $1 and then its descendants to $pids.
add() {
  case "$pids " in *" $1 "*) return ;; esac
  pids="$pids $1"
  for each in $list; do
    case $each in *:"$1":*) add "${each%%:*}" ;; esac
  done
}

# Without a list of processes, the signal decides.
is_running() {
  kill -0 "$1" || return
  for each in ${list:-$1:}; do
    case $each in "$1":*) return 0 ;; esac
  done
  return 1
}

# Updates $pids, and fails if none remains.
scan() {
  list=$(processes)
  set -- $pids $(marked)
  pids=''
  for root; do
    if is_running "$root"; then add "$root"; fi
  done
  [ -n "$pids" ]
}

# One scan can miss the child of a process that exits during it.
refresh() {
  scan || scan
}

# A separate timer, so that slow scans do not add up.
sleep "$grace" &
timer=$!
refresh && kill $pids
while kill -0 "$timer"; do
  refresh || { kill -9 "$timer"; exit; }
  sleep 0.2 || sleep 1
done
killed=''
while refresh && [ "$pids" != "$killed" ]; do
  kill -9 $pids
  killed=$pids
done
