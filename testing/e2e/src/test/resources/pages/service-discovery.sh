# A service instance, registered in Curator's layout
python3 -c '
import json, os, time
from kazoo.client import KazooClient
client = KazooClient(os.environ["LATCHKEY_SERVER"], timeout=60)
client.start(300)
instance = {"name": "orders", "id": "1", "address": "127.0.0.1", "port": 8080, "serviceType": "DYNAMIC"}
client.create("/services/orders/1", json.dumps(instance).encode(), ephemeral=True, makepath=True)
time.sleep(3600)' &
until command latchkey services orders >/dev/null 2>&1; do
  kill -0 $! || exit 1
  sleep 0.2
done
