/** Prints Argo CD's tracking method. Up to 2.x, no output means that it treats a StatefulSet's PVCs as its own. */
export const TRACKING =
  "kubectl -n argocd get configmap argocd-cm -o jsonpath='{.data.application\\.resourceTrackingMethod}'";

/** The warning to show before a user deletes a StatefulSet in order to recreate it. */
export const BEFORE_DELETING = `if Argo CD tracks resources by label, deleting the StatefulSet also deletes the PVCs and their data, so first check that ${TRACKING} prints annotation`;
