rules: [platform/rules.js]
images:
  registry.acme.example/search/index:
    user: index
    runAs: 1000
    dataDirectories: [/var/lib/index]
    volumes: [/var/lib/index]
