name: weaviate/weaviate-helm
commit: 4213da523db355527cf9cb2ae80821dfdbb84f03
sample: first
owner: organization
apps:
  - { name: weaviate, helm: weaviate }
labels:
  - app: weaviate
    rule: headless-port-remap
    object: Service/weaviate-headless
    was: warning
    label: unwanted
    cause: gossip-service
    why: The members use the Service only to look up addresses, and do not connect to port 80.
