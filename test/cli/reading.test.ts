import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join, relative } from 'path';
import { CorefileOptions, readInput, situation } from '../../src/cli/input';
import { inputs } from '../../src/cli/inputs';
import { ADOPTING, requireMemory } from '../../src/cli/memory';
import { Terminal } from '../../src/cli/output';
import { read } from '../../src/cli/read-input';
import { kubeadm } from '../model/corefile/corefiles';

describe('input', () => {
  const TEXT = kubeadm('cache 30').replaceAll('cluster.local', 'k8s.example.org');
  const terminal = {
    readFile: (path: string) => (path === 'names' ? 'redis.prod # x\n\n' : TEXT),
    readStdin: async () => TEXT,
  } as unknown as Terminal;
  const flags: CorefileOptions = { for: [], forFile: [] };

  test('the domain is that of the kubernetes plugin, unless it is reported', async () => {
    expect((await readInput(terminal, 'x', flags)).domain).toBe('k8s.example.org');
    expect((await readInput(terminal, '-', { ...flags, clusterDomain: 'a.test' })).domain).toBe('a.test');
    expect((await readInput(terminal, undefined, flags)).domain).toBe('cluster.local');
  });

  test('Services come from flags and files, in the cluster domain', async () => {
    const { services } = await readInput(terminal, 'x', { ...flags, for: ['etcd.test'], forFile: ['names'] });
    expect(services).toEqual([
      { service: 'etcd', namespace: 'test', domain: 'k8s.example.org' },
      { service: 'redis', namespace: 'prod', domain: 'k8s.example.org' },
    ]);
  });

  test('a question needs a platform, and has defaults for the rest', async () => {
    const input = await readInput(terminal, 'x', { ...flags, platform: 'eks' });
    expect(situation(input, flags)).toMatchObject({
      platform: { id: 'eks' },
      scope: 'service',
      denialOnly: false,
      aboutToUpgrade: false,
    });
    expect(situation(await readInput(terminal, 'x', flags), flags)).toBeUndefined();
  });

  test('fails for what it cannot read', async () => {
    await expect(
      readInput(
        {
          ...terminal,
          readFile: () => {
            throw new Error('EACCES: permission denied, open');
          },
        },
        'x',
        flags,
      ),
    ).rejects.toThrow('x: it cannot be read: EACCES: permission denied;');
    await expect(readInput(terminal, 'x', { ...flags, platform: 'nomad' })).rejects.toThrow(
      '--platform: "nomad" is not a known platform',
    );
  });

  test('fails for a ConfigMap with a letter that nobody sees, and names its line', async () => {
    const given = 'apiVersion: v1\nkind:\u00a0ConfigMap\ndata: {Corefile: a}\n';
    await expect(readInput({ ...terminal, readFile: () => given }, 'x', flags)).rejects.toThrow(
      '; line 2 has a no-break space (U+00A0), which is invisible; ',
    );
  });
});

describe('inputs', () => {
  let folder: string;
  const found = (...paths: string[]) =>
    inputs(paths.map((path) => join(folder, path))).map(({ file, problem }) =>
      problem === undefined ? relative(folder, file) : `${relative(folder, file)}: ${problem.replace(folder, '')}`,
    );

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'inputs-'));
    const write = (file: string, text = 'kind: A\n') => {
      mkdirSync(join(folder, file, '..'), { recursive: true });
      writeFileSync(join(folder, file), text);
    };
    write('b.yaml');
    write('a.yml');
    write('notes.txt');
    write('object.json', '{"kind": "A"}');
    write('settings.json', '{"compilerOptions": {}}');
    write('deep/er/c.YAML');
    write('.hidden/d.yaml');
    write('node_modules/e/f.yaml');
    mkdirSync(join(folder, 'empty'));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  test('a folder is its manifests by name, those below it too, without the affairs of tools', () => {
    expect(found('.')).toEqual(['a.yml', 'b.yaml', 'deep/er/c.YAML', 'object.json']);
  });

  test('a file that Kustomize knows by its name alone is among those of its folder', () => {
    for (const name of ['Kustomization', 'kustomization', 'my-Kustomization']) {
      writeFileSync(join(folder, 'empty', name), 'resources: []\n');
    }
    expect(found('empty')).toEqual(['empty/Kustomization']);
  });

  test('a file is read whatever its name', () => {
    expect(found('notes.txt')).toEqual(['notes.txt']);
  });

  test('a pattern that the shell left alone finds what it matches', () => {
    expect(found('**/*.{yaml,YAML}')).toEqual(['b.yaml', 'deep/er/c.YAML']);
    expect(found('[ab].y*ml')).toEqual(['a.yml', 'b.yaml']);
  });

  test('a file whose name looks like a pattern is that file', () => {
    writeFileSync(join(folder, '[x].yaml'), '');
    expect(found('[x].yaml')).toEqual(['[x].yaml']);
  });

  test('a file that is named twice is read once', () => {
    symlinkSync(join(folder, 'b.yaml'), join(folder, 'link.yaml'));
    expect(found('b.yaml', 'b.yaml', 'link.yaml', 'b*.yaml')).toEqual(['b.yaml']);
  });

  test('links that lead in circles end', () => {
    symlinkSync(folder, join(folder, 'deep', 'up'));
    symlinkSync('loop', join(folder, 'loop'));
    expect(found('deep')).toEqual(
      ['deep/er/c.YAML', 'deep/up/a.yml', 'deep/up/b.yaml', 'deep/up/object.json'].slice(0, 4),
    );
  });

  test('fails on what is not there, with the reason', () => {
    symlinkSync('loop', join(folder, 'loop'));
    expect(found('gone.yaml', 'no*.yaml', 'empty', 'loop')).toEqual([
      'gone.yaml: there is no such file or directory',
      'no*.yaml: the pattern matches no file',
      'empty: the directory contains no .yaml, .yml or .json file',
      'loop: the symbolic link points to no file',
    ]);
  });

  test('fails on a link to nothing, an address and an empty path, with what may have been meant', () => {
    symlinkSync('gone', join(folder, 'link.yaml'));
    expect(found('link.yaml')).toEqual(['link.yaml: the symbolic link points to no file']);
    expect(inputs(['https://example.org/x.yaml', '', ' '])).toEqual([
      {
        file: 'https://example.org/x.yaml',
        problem:
          'this is a URL, and cdk8s-stateful does not download files; pipe it in: curl -fsS … | cdk8s-stateful check -',
      },
      { file: '', problem: 'the path is empty, perhaps because a shell variable is not set' },
      { file: ' ', problem: 'the path is empty, perhaps because a shell variable is not set' },
    ]);
  });

  test('fails on a pattern below a folder that is not there, and finds the rest', () => {
    expect(found('nope/**/*.yaml', 'b.yaml')).toEqual([
      'nope/**/*.yaml: the pattern matches no file: there is no directory /nope',
      'b.yaml',
    ]);
  });

  test('fails on what a folder cannot give: links to nothing, and names that are neither files nor folders', () => {
    symlinkSync('/nowhere/db.yaml', join(folder, 'deep/db.yaml'));
    symlinkSync('/nowhere', join(folder, 'deep/base'));
    symlinkSync('/nowhere/notes.txt', join(folder, 'deep/notes.txt'));
    expect(found('deep')).toEqual([
      'deep/base: the symbolic link points to no file',
      'deep/db.yaml: the symbolic link points to no file',
      'deep/er/c.YAML',
    ]);
    expect(found('deep/*.yaml', 'deep/e*/*.YAML')).toEqual([
      'deep/db.yaml: the symbolic link points to no file',
      'deep/er/c.YAML',
    ]);
  });

  test('files whose names are in another encoding are read, each of them', () => {
    for (const letter of ['ä', 'ö']) {
      writeFileSync(
        Buffer.concat([Buffer.from(join(folder, 'empty/')), Buffer.from(`str${letter}.yaml`, 'latin1')]),
        `kind: ${letter}\n`,
      );
    }
    const read = inputs([join(folder, 'empty')]);
    expect(read.map(({ file, read: text }) => `${relative(folder, file)}: ${text?.()}`)).toEqual([
      'empty/str\ufffd.yaml: kind: ä\n',
      'empty/str\ufffd.yaml: kind: ö\n',
    ]);
  });

  test('- is stdin', () => {
    expect(inputs(['-', '-'])).toEqual([{ file: '-' }]);
  });
});

describe('read input', () => {
  const reported = async (text: Buffer | string) => {
    const found: string[] = [];
    await read([
      {
        inputs: [{ file: 'a', read: () => Buffer.from(text) }],
        into: { add: (source) => found.push(source.text) > 0, refuse: (_, { id }) => void found.push(id) },
      },
    ]);
    return found;
  };

  test('a text is handed on, in whatever encoding; what is none is a problem', async () => {
    expect([
      await reported('kind: A'),
      await reported(Buffer.from('\uFEFFkind: A', 'utf16le')),
      await reported(Buffer.from([0x89, 0, 1, 2])),
    ]).toEqual([['kind: A'], ['kind: A'], ['input-not-text']]);
  });
});

describe('memory', () => {
  const HEAP = 8 * 1024 * 1024;
  const text = 'kind: A\n---\n'.repeat(20_000);

  test('texts that fit one by one and not together are refused, with the setting that makes room', () => {
    expect(() => requireMemory([text], HEAP)).not.toThrow();
    expect(() => requireMemory([text, text], HEAP)).toThrow(
      'need about 13 MiB of memory, but Node.js is limited to 8 MiB; pass fewer files at a time, or set NODE_OPTIONS=--max-old-space-size=19',
    );
  });

  test('a text that can be checked may be too large to adopt', () => {
    expect(() => requireMemory([text], HEAP, ADOPTING)).toThrow('need about 33 MiB of memory');
  });

  test('one large document needs more than many small ones, and a long value only its length', () => {
    expect(() => requireMemory(['kind: A\n'.repeat(20_000)], HEAP)).toThrow('MiB of memory');
    expect(() => requireMemory([`data: ${'x'.repeat(HEAP / 3)}`], HEAP)).not.toThrow();
  });
});
