# shellcheck source=/dev/null
source "$here/exports.sh"
git init -q
git add config
git -c user.name=ann -c user.email=ann@example commit -q -m "More room"
latchkey put orders/pool.max 30
latchkey put orders-test/pool.max 10
