apiVersion: v2
name: latchkey
description: Distributed lock service and configuration center, compatible with ZooKeeper clients
# bin/release sets both versions.
version: 0.1.0
appVersion: 0.1.0
kubeVersion: ">=1.31.0-0"
keywords: [lock, configuration, coordination, zookeeper]
annotations:
  artifacthub.io/license: Apache-2.0
