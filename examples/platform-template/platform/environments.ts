/** The clusters, each with a folder of its own in dist/. `replicas` is the number of pods of each StatefulSet. */
export const ENVIRONMENTS = {
  staging: { kubernetesVersion: '1.37', replicas: 2, bucket: 'acme-staging-backups' },
  production: { kubernetesVersion: '1.36', replicas: 3, bucket: 'acme-production-backups' },
};

export type Environment = (typeof ENVIRONMENTS)['production'];
