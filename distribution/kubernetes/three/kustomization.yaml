# Three servers, which tolerate one failure.
resources:
  - ../base
replicas:
  - name: latchkey
    count: 3
patches:
  - patch: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: latchkey
      spec:
        template:
          spec:
            containers:
              - name: latchkey
                env:
                  - name: FIRST_SERVERS
                    value: 1=latchkey-1.latchkey-servers:2888,2=latchkey-2.latchkey-servers:2888,3=latchkey-3.latchkey-servers:2888
