// Users' compilers read this file through `PodDefaults`, so it must need no type that an older cdk8s-plus lacks.

/** The Pod Security level that the defaults meet, or `none` if there are no defaults. */
export type DefaultsLevel = 'restricted' | 'baseline' | 'none';
