import { Yaml } from 'cdk8s';
import { RETIRED_IDS } from '../../../src/rules/retired-ids';
import { db, mistakes, yaml } from '../../support';
import { useEmptyDirectory, write } from '../repository';
import { ran } from '../terminal';

const HEADER =
  '{"version":1,"note":"Findings that cdk8s-stateful check does not tell again. Where two branches changed this file, keep the lines of both."}';

describe('the ids of findings that no longer exist', () => {
  useEmptyDirectory();

  test('are accepted in acknowledgements, settings and a baseline, without any warning', async () => {
    const acknowledge = Object.fromEntries(RETIRED_IDS.map((id) => [id, 'accepted with 0.14.0']));
    const { chart, workload } = db({ untracked: true, acknowledge });
    const settings = {
      disable: RETIRED_IDS.slice(0, 4),
      severities: Object.fromEntries(RETIRED_IDS.slice(4).map((id) => [id, 'error'])),
      suppressions: RETIRED_IDS.map((rule) => ({ rule, reason: 'accepted with 0.14.0' })),
    };
    const entries = RETIRED_IDS.map((rule) => ({
      file: 'db.yaml',
      rule,
      object: 'StatefulSet prod/db',
      field: 'spec',
    }));
    write({
      'db.yaml': yaml(chart),
      '.cdk8s-stateful.yaml': Yaml.stringify(settings),
      '.cdk8s-stateful-baseline.jsonl': [HEADER, ...entries.map((entry) => JSON.stringify(entry))].join('\n'),
    });
    expect(mistakes(workload)).toEqual([]);
    expect(await ran('check db.yaml --max-warnings 0')).toMatchObject({ status: 0 });
  });

  test('are explained as retired', async () => {
    expect(await ran('check --explain corrections-missing')).toMatchObject({
      err: expect.stringContaining('corrections-missing is no longer reported'),
    });
  });
});
