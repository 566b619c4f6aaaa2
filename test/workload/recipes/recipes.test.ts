import { existsSync, readdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { declareNamed } from '../../../e2e/scenarios/servers/named/declaration';
import {
  Disruption,
  ManifestChecker,
  Members,
  ServerOptions,
  Software,
  StatefulWorkload,
  StatefulWorkloadProps,
} from '../../../src';
import { serverOf } from '../../../src/facts';
import { RECIPES } from '../../../src/workload/recipes';
import { chart, set, yaml } from '../../support';

describe('the presets of the software prop', () => {
  const NAMES = Object.values(Software);

  /** What an author must say of each, and no more. */
  const SAID: Partial<Record<Software, ServerOptions>> = {
    [Software.MYSQL]: { passwordSecret: 'mysql' },
    [Software.POSTGRES]: { passwordSecret: 'postgres' },
  };

  function declared(software: Software, replicas: number, members?: Members) {
    const scope = chart();
    const disruption = replicas === 1 ? Disruption.allowOutage('a test') : undefined;
    const workload = new StatefulWorkload(scope, software, {
      software,
      replicas,
      members,
      disruption,
      server: SAID[software],
    });
    return { scope, workload };
  }

  test('every value of Software has a preset and a golden file', () => {
    expect(Object.keys(RECIPES).sort()).toEqual([...NAMES].sort());
    expect(
      readdirSync(__dirname)
        .filter((file) => file.endsWith('.yaml'))
        .sort(),
    ).toEqual([...NAMES].map((name) => `${name}.k8s.yaml`).sort());
  });

  describe.each(NAMES)('the preset for %s', (software) => {
    test("renders its golden file byte for byte, since any change would restart users' pods", () => {
      const { scope } = declared(software, 3);
      const file = join(__dirname, `${software}.k8s.yaml`);
      const rendered = yaml(scope);
      if (!existsSync(file)) {
        writeFileSync(file, rendered);
        throw new Error(`${file} was not there and is written now: read it, and commit it with the recipe`);
      }
      // Never write the file anew after a release. What was found to be wrong becomes a rule or a fact of src/facts, which tells users
      // what to write; what is better becomes a recipe of another name.
      expect(rendered).toBe(readFileSync(file, 'utf8'));
    });

    test.each([
      ['a single replica', 1],
      ['a StatefulSet that was scaled from three replicas to four', 4],
    ])('renders the same manifests as before for %s', (_, replicas) => {
      const grown = replicas > 3 && RECIPES[software].set.members!.decidesByMajority;
      expect(
        yaml(declared(software, replicas, grown ? Members.quorum({ bootstrapSize: 3 }) : undefined).scope),
      ).toMatchSnapshot();
    });

    test.each([1, 3, 5])(
      "with %s replicas has no finding except the warnings about the preset's known problems",
      (replicas) => {
        const { members } = RECIPES[software].set;
        const five = replicas === 5 && members!.decidesByMajority ? Members.quorum({ bootstrapSize: 5 }) : undefined;
        const { scope, workload } = declared(software, replicas, five);
        expect(workload.findings.filter(({ ruleId }) => !ruleId.startsWith('software-'))).toEqual([]);
        expect(new ManifestChecker().checkYaml(yaml(scope)).filter(({ severity }) => severity !== 'info')).toEqual([]);
      },
    );

    test('uses an image that the library recognizes, and runs as the user of that image', () => {
      const { spec } = set(declared(software, 3).scope, software).spec.template;
      const server = serverOf(spec.containers[0].image)!;
      expect(server.software.id).toBe(software);
      expect(server.fact(server.software.users)!.runAs ?? spec.securityContext.runAsUser).toBe(
        spec.securityContext.runAsUser,
      );
    });
  });

  describe('for servers that form a quorum', () => {
    const quorums = NAMES.filter((software) => RECIPES[software].set.members?.decidesByMajority);

    test.each(quorums)(
      '%s with five replicas is rejected until bootstrapSize gives the initial number of members',
      (software) => {
        const found = (members?: Members) =>
          declared(software, 5, members)
            .workload.findings.map(({ ruleId }) => ruleId)
            .filter((id) => !id.startsWith('software-'));
        expect(found()).toEqual(['bootstrap-range-unstated']);
        expect(found(Members.quorum({ bootstrapSize: 3 }))).toEqual([]);
      },
    );

    test.each(quorums.filter((software) => software !== Software.ETCD))(
      '%s restarts no pod when a member is added',
      (software) => {
        const template = (replicas: number) =>
          set(declared(software, replicas, Members.quorum({ bootstrapSize: 3 })).scope, software).spec.template;
        expect(template(4)).toEqual(template(3));
      },
    );

    test('a scaled-up etcd joins the existing cluster, and lists the new member in --initial-cluster', () => {
      const { args } = set(declared(Software.ETCD, 4, Members.quorum({ bootstrapSize: 3 })).scope, 'etcd').spec.template
        .spec.containers[0];
      expect(args).toContain('--initial-cluster-state=existing');
      expect(args.find((arg: string) => arg.startsWith('--initial-cluster='))).toMatch(/,etcd-3=/);
    });
  });

  test.each([Software.REDIS, Software.MYSQL, Software.POSTGRES])(
    'the replicas of %s replicate from the first pod, even if the ordinals do not start at 0',
    (software) => {
      const scope = chart();
      new StatefulWorkload(scope, 'db', { software, replicas: 3, ordinalsStart: 5, server: SAID[software] });
      const hosts = JSON.stringify(set(scope, 'db').spec.template).match(/\bdb-\d+(?=\.)/g);
      expect([...new Set(hosts)]).toEqual(['db-5']);
    },
  );
});

describe('the warnings about known problems of the presets', () => {
  const redis = (props: StatefulWorkloadProps = {}) =>
    new StatefulWorkload(chart(), 'redis', { software: Software.REDIS, replicas: 3, ...props });
  const found = ({ findings }: StatefulWorkload) =>
    findings.map(({ severity, ruleId }) => `${severity} ${ruleId}`).sort();

  test('Redis gets three warnings, and no error', () => {
    expect(found(redis())).toEqual([
      'warning software-crash-loss',
      'warning software-empty-member',
      'warning software-without-password',
    ]);
  });

  test.each([
    [3, ['warning software-empty-member', 'warning software-stale-replica']],
    [1, []],
  ])(
    'Postgres gets the warnings about empty members and stale replicas only if it has more than one pod (replicas: %i)',
    (replicas, expected) => {
      const props = {
        software: Software.POSTGRES,
        replicas,
        server: { passwordSecret: 'db' },
        disruption: replicas === 1 ? Disruption.allowOutage('a test') : undefined,
      };
      expect(found(new StatefulWorkload(chart(), 'db', props))).toEqual(expected);
    },
  );

  test.each([
    [3, ['warning software-empty-member', 'warning software-incomplete-setup', 'warning software-stale-replica']],
    [1, ['warning software-incomplete-setup']],
  ])(
    'MySQL gets the warnings about empty members and stale replicas only if it has more than one pod (replicas: %i)',
    (replicas, expected) => {
      const props = {
        software: Software.MYSQL,
        replicas,
        server: { passwordSecret: 'db' },
        disruption: replicas === 1 ? Disruption.allowOutage('a test') : undefined,
      };
      expect(found(new StatefulWorkload(chart(), 'db', props))).toEqual(expected);
    },
  );

  test('Redis gets only the warning about empty members if its server prop sets a password and --appendonly yes', () => {
    expect(found(redis({ server: { passwordSecret: 'redis', args: ['--appendonly', 'yes'] } }))).toEqual([
      'warning software-empty-member',
    ]);
  });

  test('acknowledging the warnings does not change the spec of the StatefulSet', () => {
    const accepted = redis({
      acknowledge: {
        'software-crash-loss': 'a cache',
        'software-empty-member': 'a cache',
        'software-without-password': 'a policy',
      },
    });
    expect(found(accepted)).toEqual([]);
    expect(accepted.statefulSet.toJson().spec).toEqual(redis().statefulSet.toJson().spec);
  });
});

test.each(Object.values(Software))(
  'the end-to-end tests declare the %s preset with the same manifests as its golden file, apart from the name of the Secret',
  (software) => {
    const scope = chart();
    declareNamed(scope, software);
    expect(yaml(scope).replaceAll(`name: ${software}-password`, `name: ${software}`)).toBe(
      readFileSync(join(__dirname, `${software}.k8s.yaml`), 'utf8'),
    );
  },
);
