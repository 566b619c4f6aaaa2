name: ai-cfia/howard
commit: 7b9146fa86b9a5609f7d9b24c2a0178629323833
sample: set-aside
owner: organization
apps:
  - { name: phoenix, files: [kubernetes/aks/system/monitoring/phoenix] }
labels: []
