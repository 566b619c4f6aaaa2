name: erix/homelab
commit: a6cc2d86d6d81c663e54c1ecdabe582ef1d0f631
sample: set-aside
owner: individual
apps:
  - { name: home-assistant, files: [apps/home-assistant] }
  - { name: maria-db, files: [apps/maria-db] }
  - { name: unifi-mongo, files: [apps/unifi/mongo] }
labels: []
