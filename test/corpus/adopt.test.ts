import { readFileSync } from 'fs';
import { corpusPath } from './corpus';
import { load } from '../../src/check/engine/input/load';
import { literalPasswordsIn } from '../../src/model/secrets';
import { ran } from '../cli/terminal';

const adopt = (...names: string[]) => ran(`adopt ${corpusPath(...names)}`);

test('adopt does not take a checksum or a shell variable for a literal password', async () => {
  const { status, err } = await adopt('misjudged', 'false-password.yaml');
  expect([status, err.includes('literal password')]).toEqual([0, false]);
});

test('adopt neither reports nor acknowledges a PodDisruptionBudget that lets a drain evict a single pod', async () => {
  const { out, err } = await adopt('misjudged', 'single-replica-info-or-error.yaml');
  expect(err).toContain('Generated code for 1 StatefulSet');
  expect(err).not.toContain('pdb-single-replica');
  expect(out).not.toContain("acknowledge('pdb-single-replica'");
});

test.each(['old.yaml', 'new.yaml', 'bad.yaml'])(
  'adopt finds every fake password in %s that is outside a Secret',
  (file) => {
    const objects = load({ file, text: readFileSync(corpusPath('secrets', file), 'utf8') }).objects.map(
      ({ object }) => object,
    );
    const outside = objects.filter(({ kind }) => kind !== 'Secret');
    const plantedIn = (value: unknown) => [...new Set(JSON.stringify(value).match(/FAKE[\w-]*/g))].sort();
    expect(plantedIn(outside)).not.toEqual([]);
    expect(plantedIn(outside.flatMap((object) => literalPasswordsIn(object)))).toEqual(plantedIn(outside));
  },
);
