name: HubbeKing/selfhost-services
commit: 5de4e6954c6abded502111bcf598cf26216ef219
sample: third
owner: individual
apps:
  - { name: audiobookshelf, files: [apps/audiobookshelf] }
  - { name: bazarr, files: [apps/bazarr] }
  - { name: freshrss, files: [apps/freshrss] }
  - { name: garage, files: [apps/garage] }
  - { name: jellyfin, files: [apps/jellyfin] }
  - { name: vaultwarden, files: [apps/vaultwarden] }
labels: []
