name: questdb/questdb-kubernetes
commit: c649b1859eae30159039f83e3d2ef63978b46f50
sample: first
owner: organization
apps:
  - { name: questdb, helm: charts/questdb }
labels: []
