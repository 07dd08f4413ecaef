# Certificates from the Secret latchkey-tls (tls.crt, tls.key, ca.crt): for the links between servers, for clients on port 2281, and
# for HTTP. The plaintext client port is closed.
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
          - {port: 2181, $patch: delete}
          - {name: client-tls, port: 2281, targetPort: client-tls}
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
                  - {name: LATCHKEY_PEERS_TLS_CERTIFICATE, value: /etc/latchkey/tls/tls.crt}
                  - {name: LATCHKEY_PEERS_TLS_KEY, value: /etc/latchkey/tls/tls.key}
                  - {name: LATCHKEY_PEERS_TLS_CA, value: /etc/latchkey/tls/ca.crt}
                  - {name: LATCHKEY_CLIENT_TLS_PORT, value: "2281"}
                  - {name: LATCHKEY_CLIENT_PORT, value: none}
                  - {name: LATCHKEY_HTTP_TLS_CERTIFICATE, value: /etc/latchkey/tls/tls.crt}
                  - {name: LATCHKEY_HTTP_TLS_KEY, value: /etc/latchkey/tls/tls.key}
                  # for commands that are run in the pod
                  - {name: LATCHKEY_API, value: "https://localhost:8080"}
                  - {name: LATCHKEY_CA, value: /etc/latchkey/tls/ca.crt}
                ports:
                  - {containerPort: 2181, $patch: delete}
                  - {name: client-tls, containerPort: 2281}
                volumeMounts:
                  - {name: tls, mountPath: /etc/latchkey/tls, readOnly: true}
            volumes:
              - name: tls
                secret: {secretName: latchkey-tls, defaultMode: 0440}
