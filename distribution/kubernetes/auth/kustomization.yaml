# Creates the user 'admin' with the key 'password' of the Secret latchkey-admin. The servers do not start without a
# user. Has no effect on a cluster that already has one.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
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
                  - {name: LATCHKEY_BOOTSTRAP_ADMIN_PASSWORD_FILE, value: /etc/latchkey/admin/password}
                volumeMounts:
                  - {name: admin, mountPath: /etc/latchkey/admin, readOnly: true}
            volumes:
              - name: admin
                secret: {secretName: latchkey-admin, defaultMode: 0440}
