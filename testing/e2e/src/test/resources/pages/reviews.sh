# shellcheck source=/dev/null
source "$here/users.sh"
