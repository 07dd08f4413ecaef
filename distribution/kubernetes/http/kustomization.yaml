# Exposes the HTTP API and admin UI at latchkey:8080. Requires ../tls, and ../auth or an existing user.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - patch: |
      apiVersion: v1
      kind: Service
      metadata:
        name: latchkey
      spec:
        ports:
          - {name: http, port: 8080, targetPort: http}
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
                  - {name: LATCHKEY_HTTP_ADDRESS, value: 0.0.0.0}
                ports:
                  - {name: http, containerPort: 8080}
