import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join, relative } from 'path';
import { CorefileOptions, readInput, situation } from '../../../src/cli/corefile/input';
import { inputs } from '../../../src/cli/files/inputs';
import { read } from '../../../src/cli/files/read-input';
import { ADOPTING, requireMemory } from '../../../src/cli/process/memory';
import { Terminal } from '../../../src/cli/process/output';
import { kubeadm } from '../../model/corefile/corefiles';
import { testOnLinux } from '../../on-linux';

describe('reading the input of the corefile commands', () => {
  const TEXT = kubeadm('cache 30').replaceAll('cluster.local', 'k8s.example.org');
  const terminal = {
    readFile: (path: string) => (path === 'names' ? 'redis.prod # x\n\n' : TEXT),
    readStdin: async () => TEXT,
  } as unknown as Terminal;
  const flags: CorefileOptions = { for: [], forFile: [] };

  test('takes the cluster domain from the kubernetes plugin, unless an option gives it', async () => {
    expect((await readInput(terminal, 'x', flags)).domain).toBe('k8s.example.org');
    expect((await readInput(terminal, '-', { ...flags, clusterDomain: 'a.test' })).domain).toBe('a.test');
    expect((await readInput(terminal, undefined, flags)).domain).toBe('cluster.local');
  });

  test('collects the Services from options and files, and puts them in the cluster domain', async () => {
    const { services } = await readInput(terminal, 'x', { ...flags, for: ['etcd.test'], forFile: ['names'] });
    expect(services).toEqual([
      { service: 'etcd', namespace: 'test', domain: 'k8s.example.org' },
      { service: 'redis', namespace: 'prod', domain: 'k8s.example.org' },
    ]);
  });

  test('needs a platform to give advice, and has defaults for the other options', async () => {
    const input = await readInput(terminal, 'x', { ...flags, platform: 'eks' });
    expect(situation(input, flags)).toMatchObject({
      platform: { id: 'eks' },
      scope: 'service',
      denialOnly: false,
      aboutToUpgrade: false,
    });
    expect(situation(await readInput(terminal, 'x', flags), flags)).toBeUndefined();
  });

  test('fails for an unreadable file and for an unknown platform', async () => {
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

  test('fails for a ConfigMap with an invisible character, and names the line', async () => {
    const given = 'apiVersion: v1\nkind:\u00a0ConfigMap\ndata: {Corefile: a}\n';
    await expect(readInput({ ...terminal, readFile: () => given }, 'x', flags)).rejects.toThrow(
      '; line 2 has a no-break space (U+00A0), which is invisible; ',
    );
  });
});

describe('finding the input files', () => {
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

  test('lists the manifests of a directory recursively and by name, and skips the directories of tools', () => {
    expect(found('.')).toEqual(['a.yml', 'b.yaml', 'deep/er/c.YAML', 'object.json']);
  });

  test('includes a file named Kustomization, although it has no extension', () => {
    for (const name of ['Kustomization', 'kustomization', 'my-Kustomization']) {
      writeFileSync(join(folder, 'empty', name), 'resources: []\n');
    }
    expect(found('empty')).toEqual(['empty/Kustomization']);
  });

  test('accepts a named file whatever its extension', () => {
    expect(found('notes.txt')).toEqual(['notes.txt']);
  });

  test('expands a glob that the shell did not expand', () => {
    expect(found('**/*.{yaml,YAML}')).toEqual(['b.yaml', 'deep/er/c.YAML']);
    expect(found('[ab].y*ml')).toEqual(['a.yml', 'b.yaml']);
  });

  test('takes a path that looks like a glob literally if that file exists', () => {
    writeFileSync(join(folder, '[x].yaml'), '');
    expect(found('[x].yaml')).toEqual(['[x].yaml']);
  });

  test('lists a file once even if several paths lead to it', () => {
    symlinkSync(join(folder, 'b.yaml'), join(folder, 'link.yaml'));
    expect(found('b.yaml', 'b.yaml', 'link.yaml', 'b*.yaml')).toEqual(['b.yaml']);
  });

  test('does not loop on circular symbolic links', () => {
    symlinkSync(folder, join(folder, 'deep', 'up'));
    symlinkSync('loop', join(folder, 'loop'));
    expect(found('deep')).toEqual(
      ['deep/er/c.YAML', 'deep/up/a.yml', 'deep/up/b.yaml', 'deep/up/object.json'].slice(0, 4),
    );
  });

  test('gives the reason if a path leads to no manifest', () => {
    symlinkSync('loop', join(folder, 'loop'));
    expect(found('gone.yaml', 'no*.yaml', 'empty', 'loop')).toEqual([
      'gone.yaml: there is no such file or directory',
      'no*.yaml: the pattern matches no file',
      'empty: the directory contains no .yaml, .yml or .json file',
      'loop: the symbolic link points to no file',
    ]);
  });

  test('explains what is wrong with a broken link, a URL and an empty path', () => {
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

  test('reports a glob under a missing directory, and still finds the other files', () => {
    expect(found('nope/**/*.yaml', 'b.yaml')).toEqual([
      'nope/**/*.yaml: the pattern matches no file: there is no directory /nope',
      'b.yaml',
    ]);
  });

  test('reports broken symbolic links in a directory if they could be manifests or directories', () => {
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

  testOnLinux('reads every file whose name is not valid UTF-8', () => {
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

  test('takes - for stdin, and lists it once', () => {
    expect(inputs(['-', '-'])).toEqual([{ file: '-' }]);
  });
});

describe('decoding an input file', () => {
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

  test('accepts UTF-8 and UTF-16 text, and reports binary data', async () => {
    expect([
      await reported('kind: A'),
      await reported(Buffer.from('\uFEFFkind: A', 'utf16le')),
      await reported(Buffer.from([0x89, 0, 1, 2])),
    ]).toEqual([['kind: A'], ['kind: A'], ['input-not-text']]);
  });
});

describe('the estimate of the memory that the input files need', () => {
  const HEAP = 8 * 1024 * 1024;
  const text = 'kind: A\n---\n'.repeat(20_000);

  test('rejects files that together exceed the heap, and names the Node.js option that raises the limit', () => {
    expect(() => requireMemory([text], HEAP)).not.toThrow();
    expect(() => requireMemory([text, text], HEAP)).toThrow(
      'need about 13 MiB of memory, but Node.js is limited to 8 MiB; pass fewer files at a time, or set NODE_OPTIONS=--max-old-space-size=19',
    );
  });

  test('is higher for adopt than for check', () => {
    expect(() => requireMemory([text], HEAP, ADOPTING)).toThrow('need about 33 MiB of memory');
  });

  test('is higher for one large document than for many small ones, and counts a long string only by its length', () => {
    expect(() => requireMemory(['kind: A\n'.repeat(20_000)], HEAP)).toThrow('MiB of memory');
    expect(() => requireMemory([`data: ${'x'.repeat(HEAP / 3)}`], HEAP)).not.toThrow();
  });
});
