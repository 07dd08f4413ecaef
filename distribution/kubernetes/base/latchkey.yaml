# Settings shared by all servers; 'id' and 'peers.servers' are in statefulset.yaml. A change triggers a rolling restart.
data:
  dir: /var/lib/latchkey/data
client:
  # Requires a user, which ../auth creates.
  address: 0.0.0.0
  # Many clients may come from one node's address.
  maxPerAddress: 0
http:
  # Loopback only, for 'kubectl exec' and 'kubectl port-forward'. Apply ../http to expose it.
  address: 127.0.0.1
  healthPort: 8081
peers:
  address: 0.0.0.0
  cluster: latchkey
  secretFile: /etc/latchkey/peers/secret
