name: planetarium/9c-infra
commit: bde6b698acab72e2632a1cc9402a8e13c9b501c8
sample: second
owner: organization
apps:
  - { name: odin, helm: charts/all-in-one, values: [9c-main/network/general.yaml, 9c-main/network/odin.yaml] }
  - { name: shared-services, files: [9c-main/shared-services] }
labels: []
