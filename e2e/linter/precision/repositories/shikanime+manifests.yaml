name: shikanime/manifests
commit: 7a7592dce3defc13652018cb09cece6f398a7fde
sample: set-aside
owner: individual
apps:
  - { name: bazarr, kustomize: apps/bazarr/overlays/nishir-tailnet }
  - { name: copyparty, kustomize: apps/copyparty/overlays/nishir-tailnet }
  - { name: jellyfin, kustomize: apps/jellyfin/overlays/nishir-tailnet }
  - { name: mautrix-signal, kustomize: apps/mautrix/signal/overlays/nishir-tailnet }
  - { name: prowlarr, kustomize: apps/prowlarr/overlays/nishir-tailnet }
  - { name: vaultwarden, kustomize: apps/vaultwarden/overlays/nishir-tailnet }
labels:
  - app: mautrix-signal
    rule: governing-service-headless
    object: Service/mautrix-signal
    was: error
    label: unwanted
    cause: single-bridge
    why: The bridge is one pod that is reached by the name of its Service, and it has no members to look for.
  - app: vaultwarden
    rule: headless-target-port-exists
    object: Service/vaultwarden
    was: warning
    label: unwanted
    cause: leftover-http-port
    why: The container serves only TLS on purpose and the Ingress uses the https port, so nothing uses the leftover http port.
