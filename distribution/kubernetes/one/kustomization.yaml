# One server. More can be added later.
resources:
  - ../base
