# shellcheck source=/dev/null
source "$here/users.sh"
# shellcheck source=/dev/null
source "$here/exports.sh"
diff() { elsewhere diff; } # requires a real Apollo config service
