import { selfContained } from '../../../e2e/linter/precision/render/kustomize';
import { renderTemplate } from '../../../e2e/linter/precision/render/openshift-template';

describe('a kustomization from a public repository', () => {
  test.each([
    'https://example.org/db.yaml',
    'ssh://example.org/a/b//db',
    'git@example.org:a/b',
    'github.com/a/b?ref=v1',
  ])('loses every reference to %s, and keeps its local files', (remote) => {
    const kustomization = {
      resources: ['../base', remote],
      components: [remote],
      patches: [{ path: remote }, { patch: 'url: https://example.org' }],
      configMapGenerator: [{ files: [`key=${remote}`, 'key=redis.conf'] }],
      openapi: { path: remote },
    };
    expect(selfContained(kustomization)).toEqual({
      resources: ['../base'],
      components: [],
      patches: [{ patch: 'url: https://example.org' }],
      configMapGenerator: [{ files: ['key=redis.conf'] }],
    });
  });

  test('loses its plugins and charts', () => {
    expect(selfContained({ generators: ['ksops.yaml'], helmCharts: [{ name: 'redis' }] })).toEqual({ resources: [] });
  });
});

test('an OpenShift Template gets its default parameters, which are strings unless they have double braces', () => {
  const template = {
    parameters: [{ name: 'N', value: '3' }],
    objects: [{ replicas: '${{N}}', text: '${N}' }, { script: 'echo ${HOME} ${N}' }],
  };
  expect(renderTemplate(JSON.stringify(template))).toBe('replicas: 3\ntext: "3"\n---\nscript: echo ${HOME} 3\n');
});
