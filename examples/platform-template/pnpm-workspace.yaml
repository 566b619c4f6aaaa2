# Only pnpm reads this file.
packages:
  - .
allowBuilds:
  "@parcel/watcher": false
  "@swc/core": false
  esbuild: false
  fsevents: false
  unrs-resolver: false
