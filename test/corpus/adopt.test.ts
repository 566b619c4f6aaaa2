import { readFileSync } from 'fs';
import { corpusPath } from './corpus';
import { load } from '../../src/check/engine/load';
import { literalPasswordsIn } from '../../src/model/secrets';
import { ran } from '../cli/terminal';

const adopt = (...names: string[]) => ran(`adopt ${corpusPath(...names)}`);

test('a checksum and a shell variable are no literal passwords', async () => {
  const { status, err } = await adopt('misjudged', 'false-password.yaml');
  expect([status, err.includes('literal password')]).toEqual([0, false]);
});

test('a budget for one pod has the severity that check gives it', async () => {
  const { out, err } = await adopt('misjudged', 'single-replica-info-or-error.yaml');
  expect(err).toContain('pdb-single-replica (info;');
  // A synth still demands the acknowledgement.
  expect(out).toContain("acknowledge('pdb-single-replica'");
});

test.each(['old.yaml', 'new.yaml', 'bad.yaml'])(
  'every planted password of %s outside a Secret is a literal one',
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
