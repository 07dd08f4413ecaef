# Runs the commands of a page from top to bottom, and reports each one that fails.
#
#   bash reader.sh COMMANDS PAGE      in an empty directory, with latchkey on the PATH and a server at LATCHKEY_API
set -Eo pipefail
failed=0
trap 'failed=1; echo "FAILED: $BASH_COMMAND, $*" >&2' ERR
trap 'trap - ERR; kill $(jobs -p) 2>/dev/null; exit $failed' EXIT

# skips commands that need another machine or change this one; the package, image and library tests cover them
elsewhere() {
  cat >/dev/null
  echo "left to other tests: $*"
}
for program in sudo scp docker kubectl mvn npm pip java; do
  eval "$program() { elsewhere $program \"\$@\"; }"
done
tee() { cat; } # the target is writable only by root
command -v jq >/dev/null || jq() { python3 -m json.tool --sort-keys; }

# answers prompts, and runs long-running commands in the background
latchkey() {
  case "$* " in
    "users add "*) command latchkey "$@" --password-file secret ;;
    "login "*) LATCHKEY_USER=ann command latchkey "$@" --password-file secret ;;
    "dev "* | "import zookeeper "*) elsewhere "$@" ;;
    "members add "* | "members set "* | "members remove "*) elsewhere "$@" ;;
    "drafts approve "*) LATCHKEY_LOGIN_FILE=ben command latchkey "$@" ;;
    "users set "*) # a user who has signed in through SSO by this point
      command latchkey users add "$3" --role viewer --password-file secret
      command latchkey "$@" <<<yes
      ;;
    "diff "*) command latchkey "$@" || [ $? = 1 ] ;; # 1: the sources differ
    "access status "*) command latchkey "$@" || [ $? = 8 ] ;; # 8: anonymous access is allowed
    "rollout status "*) command latchkey "$@" || [ $? = 10 ] ;; # without instances, it pauses
    "put "*" --wait "*) { command latchkey "$@" 2>&1 || true; } | grep 'no instance is subscribed' ;; # no application runs here
    "rm "* | "access close "* | *" --force-release "*) command latchkey "$@" <<<yes ;;
    "watch "* | *" --watch "*) command latchkey "$@" & ;;
    "sync "*"--once "*) command latchkey "$@" ;;
    "sync "*) command latchkey "$@" & ;;
    *) command latchkey "$@" ;;
  esac
}

# the reader's own files, and exports from other systems
echo "correct horse" | command tee secret >password
mkdir config-repo
printf 'pool: {max: 30}\n' | command tee app.yaml application.yml config-repo/{application,shop,shop-prod}.yml >/dev/null
printf '{"items": 100}' >limits.json
printf 'data: {dir: data}\n' >FILE
printf '{"type": "object"}' >team.schema.json
mkdir -p config/orders "$HOME"/var/backups/latchkey "$HOME"/etc/orders
cp app.yaml config/orders

here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=/dev/null
[ ! -f "$here/$2.sh" ] || source "$here/$2.sh"
# shellcheck source=/dev/null
source "$1"
