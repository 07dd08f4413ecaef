# One address for all ready servers. Clients that hold locks also list each server.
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
# Server names such as latchkey-1.latchkey-servers. They resolve before a pod is ready, because readiness needs a quorum.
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
