/** How to see that Argo CD does not take the claims of a set for its own; up to 2.x an empty answer means that it does. */
export const TRACKING =
  "kubectl -n argocd get configmap argocd-cm -o jsonpath='{.data.application\\.resourceTrackingMethod}'";

/** What must hold before a set is deleted to be made again. */
export const BEFORE_DELETING = `if Argo CD tracks resources by label, deleting the StatefulSet also deletes the PVCs and their data, so first check that ${TRACKING} prints annotation`;
