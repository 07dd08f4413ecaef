# Shared base. Apply ../one or ../three instead.
resources:
  - services.yaml
  - statefulset.yaml
  - disruption-budget.yaml
configMapGenerator:
  - name: latchkey
    files:
      - latchkey.yaml
