# Evict at most one server at a time, so that the cluster keeps its quorum while nodes are drained.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: latchkey
  labels: {app: latchkey}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: latchkey}
