# shellcheck source=/dev/null
source "$here/users.sh"
# shellcheck source=/dev/null
source "$here/exports.sh"
diff() { elsewhere diff; } # Apollo's own service is not here
