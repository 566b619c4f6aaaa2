name: ruifung/rfhome-infrastructure
commit: 189daf8fdef994a179fba4dff5765222b9c36fac
sample: third
owner: individual
apps:
  - { name: calibre, kustomize: deployments/pathweb/workloads/media-services/calibre }
  - { name: calibre-web, kustomize: deployments/pathweb/workloads/media-services/calibre-web }
  - { name: jellyfin, kustomize: deployments/pathweb/workloads/media-services/jellyfin }
  - { name: prowlarr, kustomize: deployments/pathweb/workloads/media-services/prowlarr }
  - { name: radarr, kustomize: deployments/pathweb/workloads/media-services/radarr }
labels:
  - app: jellyfin
    rule: headless-port-remap
    object: Service/jellyfin-headless
    count: 2
    was: warning
    label: unwanted
    cause: unused-headless-ports
    why: Clients use the LoadBalancer Service, and only serviceName refers to the headless one.
