# For clients: latchkey:2181
apiVersion: v1
kind: Service
metadata:
  name: latchkey
  labels: {app: latchkey}
spec:
  selector: {app: latchkey}
  ports:
    - {name: client, port: 2181, targetPort: client}
---
# Peer DNS names such as latchkey-1.latchkey-servers. They resolve before a pod is ready, because readiness needs a quorum.
apiVersion: v1
kind: Service
metadata:
  name: latchkey-servers
  labels: {app: latchkey}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: latchkey}
  ports:
    - {name: peers, port: 2888, targetPort: peers}
