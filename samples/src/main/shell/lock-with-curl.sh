#!/bin/sh
# Holds a lock using only curl: lock-with-curl.sh [LOCK [SECONDS [SERVER ...]]]
# By default, holds "samples/curl" for 5 seconds on http://localhost:8080. With several servers, it fails over to the
# next one. Run it in two terminals: the second waits for the first. It reads any access token
# from LATCHKEY_TOKEN.
set -u
lock=${1:-samples/curl}
seconds=${2:-5}
[ $# -ge 1 ] && shift
[ $# -ge 1 ] && shift
[ $# -ge 1 ] || set -- http://localhost:8080
ttl_ms=10000

# call SECONDS METHOD PATH [BODY]: tries each server in turn, with a timeout of SECONDS, until one returns a final
# response. The server that responded is tried first on the next call.
# Leaves the status in $status and the body in $answer.
call() {
  patience=$1 method=$2 address=$3 body=${4:-}
  for _ in 1 2 3 4 5 6; do
    for server in $servers; do
      # on standard input, because arguments are visible to all local users
      out=$({
        [ -z "${LATCHKEY_TOKEN:-}" ] || printf 'header = "Authorization: Bearer %s"\n' "$LATCHKEY_TOKEN"
        printf 'data-binary = "%s"\n' "$(printf '%s' "$body" | sed 's/[\\"]/\\&/g')"
      } | curl --config - --silent --max-time "$patience" --request "$method" --header 'Content-Type: application/json' \
        --write-out '\n%{redirect_url}%{http_code}' "$server/api/v1/$address")
      status=$(printf '%s' "$out" | tail -n 1)
      answer=$(printf '%s' "$out" | sed '$d')
      case $status in
        000 | 502 | 503 | 504) ;; # not there, no leader just now, or not known whether it was done: the same again, elsewhere
        http*) echo "$server redirects to ${status%/api/v1/*}; use that URL" >&2 && exit 1 ;;
        *) return ;;
      esac
      case $servers in
        *" "*) servers="${servers#* } $server" ;; # to the end
      esac
    done
    sleep 1
  done
  echo "no server is reachable: $servers (bin/latchkey dev starts one)" >&2
  exit 1
}

# field NAME: a field of the answer
field() {
  printf '%s' "$answer" | sed -n "s/.*\"$1\":\"\{0,1\}\([^\",}]*\).*/\1/p"
}

servers=$*
name=$(printf '%s' "$lock" | od -An -v -tx1 | tr -d ' \n' | sed 's/../%&/g') # as it stands in an address, whatever is in it
call 5 POST leases "{\"ttlMs\": $ttl_ms}"
[ "$status" = 201 ] || { echo "no lease: $answer" >&2; exit 1; }
lease=$(field lease)
trap 'call 5 DELETE "leases/$lease"' EXIT
trap 'exit 130' INT TERM
echo "lease of session $(field session), $ttl_ms ms"

# the attempt ID makes the request idempotent, in case a response is lost
attempt="$(hostname)-$$-$(date +%s)"
while :; do
  echo "acquiring lock $lock"
  call 25 POST "locks/acquire/$name" \
    "{\"lease\": \"$lease\", \"attempt\": \"$attempt\", \"waitMs\": 20000, \"owner\": \"curl, process $$\"}"
  case $status in
    200) break ;;
    409) echo "still held: $(field detail)" ;;
    *) echo "no lock: $answer" >&2; exit 1 ;;
  esac
done
token=$(field token)
echo "lock acquired. Fencing token: $token"

left=$seconds
while [ "$left" -gt 0 ]; do
  call 2 PUT "leases/$lease/keep-alive"
  case "$status $answer" in
    "200 "*"\"$token\""*) ;; # the lease lives, and the lock is still among those that it has
    *) echo "LOST: $answer" >&2; exit 1 ;;
  esac
  sleep 1 # and here the work is done, each write with the token
  left=$((left - 1))
done

call 5 POST "locks/release/$name" "{\"lease\": \"$lease\", \"token\": \"$token\"}"
[ "$status" = 200 ] || { echo "LOST: $answer" >&2; exit 1; }
echo "released: $(field released)"
