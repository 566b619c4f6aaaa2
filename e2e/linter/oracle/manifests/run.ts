/** Compares what the rules and their pages say about manifests with real API servers and controllers. */
import { relative, resolve } from 'path';
import { Command, InvalidArgumentError, Option } from 'commander';
import { APPLY_KINDS } from './applies/applier';
import { type Edit, edits } from './fields/edits';
import { KnownFields, knownFields } from './fields/known-fields';
import { HARMLESS_AFTER_APPLY, KNOWN_DIFFERENCES, UNREADABLE } from './known-differences';
import { PageBlock, pagesIn, readBlocks } from './page-blocks';
import { proveApplies } from './prove-applies';
import { proveChanges } from './prove-changes';
import { proveEvictions } from './prove-evictions';
import { mutantsOf, proveFields, relatedMutants } from './prove-fields';
import { proveFixes } from './prove-fixes';
import { proveGoingBack } from './prove-going-back';
import { proveImmutable } from './prove-immutable';
import { provePages } from './prove-pages';
import { proveProcedures } from './prove-procedures';
import { proveProtection } from './prove-protection';
import { proveRendering } from './prove-rendering';
import { proveRestarts, updates } from './prove-restarts';
import { proveSnapshots } from './prove-snapshots';
import { casesOf, proveStandards } from './prove-standards';
import { proveStrategies } from './prove-strategies';
import { proveUnknown } from './prove-unknown';
import { comparisonTest } from '../comparison-test';
import { renderedSets } from './rendering/rendered-sets';
import { Version, VERSIONS, minorOf } from './versions';
import { DNS_RULES } from '../../../../src/rules/dns';
import { goBinary } from '../../../harness/build/go-binary';
import { kubernetesBinary } from '../../../harness/build/kubernetes-binary';
import { ETCD, VERSIONS_BETWEEN } from '../../../harness/build/programs';
import { Part } from '../tally';

const PAGES = relative(process.cwd(), resolve(__dirname, '../../../../docs/rules'));

const DEFAULT_COUNT = 12_000;
/** How many random declarations are applied. */
const GENERATED = 3;

interface Options {
  readonly pages: string;
  readonly only?: readonly string[];
  readonly kubernetes: readonly Version[];
  readonly count: number;
  readonly seed: number;
  readonly fields?: boolean;
  readonly kinds?: readonly string[];
  readonly edits?: readonly string[];
  readonly parts: readonly string[];
}

/** Runs a part, and reports it as failed if it throws, so that the other versions still finish. */
async function attempt(name: string, part: () => Promise<Part>): Promise<Part> {
  try {
    return await part();
  } catch (error) {
    return { name, passed: 0, failed: 1, detail: 'not run to its end', failures: [(error as Error).message] };
  }
}

/** The examples of the rule pages about manifests. A page that cannot be parsed is a failure. */
function blocksIn({ pages, only }: Options): { blocks: PageBlock[]; unread: string[] } {
  const ofDns = new Set(DNS_RULES.map(({ id }) => id));
  const unread: string[] = [];
  const blocks = pagesIn(pages, (id) => !ofDns.has(id) && (only?.includes(id) ?? true)).flatMap((id) => {
    try {
      return readBlocks(pages, id);
    } catch (error) {
      unread.push((error as Error).message);
      return [];
    }
  });
  return { blocks, unread };
}

const PARTS: ReadonlyMap<string, (options: Options) => Promise<Part[]>> = new Map([
  ['pages', pageParts],
  ['rendering', renderingParts],
  ['unknown', unknownParts],
  ['fields', fieldParts],
  ['relations', relationParts],
  ['standards', standardParts],
  ['changes', changeParts],
  ['strategies', strategyParts],
  ['applies', applyParts],
  ['immutable', immutableParts],
  ['fixes', fixParts],
  ['evictions', evictionParts],
  ['protection', protectionParts],
  ['snapshots', snapshotParts],
  ['going-back', goingBackParts],
  ['procedures', procedureParts],
]);

const PART_NAMES = [...PARTS.keys()];

function buildPrograms(options: Options): void {
  goBinary(ETCD);
  for (const version of options.kubernetes) {
    for (const command of ['kube-apiserver', 'kube-controller-manager', 'kubectl'] as const) {
      kubernetesBinary(command, version);
    }
  }
}

async function pageParts(options: Options): Promise<Part[]> {
  const { blocks, unread } = blocksIn(options);
  if (blocks.length === 0) {
    unread.push(`there is no page in ${options.pages}${options.only ? ` of ${options.only.join(', ')}` : ''}`);
  }
  const reading: Part = {
    name: 'pages read',
    passed: blocks.length,
    failed: unread.length,
    detail: 'two blocks each',
    failures: unread,
  };
  return [
    reading,
    ...(await Promise.all(
      options.kubernetes.map((version) => attempt(`pages, Kubernetes ${version}`, () => provePages(blocks, version))),
    )),
  ];
}

/** Applies what the library renders with kubectl. */
async function renderingParts({ kubernetes: versions, seed }: Options): Promise<Part[]> {
  const sets = await renderedSets(GENERATED, seed);
  return Promise.all(
    versions.map((version) => attempt(`rendering, Kubernetes ${version}`, () => proveRendering(sets, version))),
  );
}

/** Tests the fields that a Kubernetes version does not know. */
function unknownParts({ kubernetes: versions }: Options): Promise<Part[]> {
  return Promise.all(
    versions.map((version) => attempt(`unknown fields, Kubernetes ${version}`, () => proveUnknown(version))),
  );
}

/** Tests wrong values in every field that the rules read or the constructs render. */
async function fieldParts({
  count,
  seed,
  kubernetes: versions,
  pages,
  fields: list,
  kinds,
  edits: texts,
}: Options): Promise<Part[]> {
  const fields = await knownFields(seed);
  if (list) console.log(listed(fields));
  const mutants = (await mutantsOf(count, seed, fields))
    .filter(
      ({ objects, changed, fields: [field] }) => kinds?.includes(field?.split('.')[0] ?? objects[changed].kind) ?? true,
    )
    .filter((mutant) => isNamedBy(texts, mutant));
  console.error(`seed ${seed}`);
  const known: Part = {
    name: 'fields known',
    passed: new Set([...fields.read.keys(), ...fields.rendered]).size - fields.untried.length,
    failed: fields.untried.length,
    detail: `${fields.read.size} read by rules, ${fields.rendered.size} rendered; --fields lists them`,
    failures: fields.untried.map(
      (field) => `no mistake is made in ${field}: put it into e2e/linter/oracle/manifests/fields/whole.yaml`,
    ),
  };
  return [
    known,
    ...(await Promise.all(
      versions.map((version) =>
        attempt(`fields, Kubernetes ${version}`, () => proveFields('fields', mutants, version, pages)),
      ),
    )),
  ];
}

/** Tests values that are only wrong in combination, such as duplicates, exclusive fields, and requests with limits. */
async function relationParts({ count, seed, kubernetes: versions, pages, edits: texts }: Options): Promise<Part[]> {
  const { mutants: all, kinds } = await relatedMutants(count, seed);
  const mutants = all.filter((mutant) => isNamedBy(texts, mutant));
  console.error(`seed ${seed}`);
  const made: Part = {
    name: 'relations made',
    passed: all.length,
    failed: 0,
    detail: `${kinds}; two at a time in ${Math.ceil(count / 4)} sets of chance`,
    failures: [],
  };
  return [
    made,
    ...(await Promise.all(
      versions.map((version) =>
        attempt(`relations, Kubernetes ${version}`, () => proveFields('relations', mutants, version, pages)),
      ),
    )),
  ];
}

/** Tests pods in namespaces that enforce a Pod Security level. */
function standardParts({ count, seed, kubernetes: versions }: Options): Promise<Part[]> {
  const cases = casesOf(Math.ceil(count / 4), seed);
  console.error(`seed ${seed}`);
  return Promise.all(
    versions.map((version) => attempt(`standards, Kubernetes ${version}`, () => proveStandards(version, cases))),
  );
}

/** Tests the forecasts of `diff` for updates to existing objects. */
async function changeParts({ count, seed, kubernetes: versions, kinds, edits: texts }: Options): Promise<Part[]> {
  console.error(`seed ${seed}`);
  const isWanted = (edit: Edit) => isNamedBy(texts, edit) && (kinds?.includes(edit.old.kind) ?? true);
  const wanted = async () => (await edits(seed)).filter(isWanted);
  const parts: Part[] = [];
  for (const kind of APPLY_KINDS) {
    const onEachVersion = (what: string, prove: (version: Version) => Promise<Part>): Promise<Part[]> =>
      Promise.all(versions.map((version) => attempt(`${kind} ${what}, Kubernetes ${version}`, () => prove(version))));
    parts.push(
      ...(await onEachVersion('changes', async (version) =>
        proveChanges(version, kind, await wanted(), Math.ceil(count / 4)),
      )),
    );
    if (texts) continue;
    parts.push(
      ...(await onEachVersion('restarts', (version) =>
        proveRestarts(version, kind, updates(Math.ceil(count / 100), seed, minorOf(version))),
      )),
    );
  }
  return parts;
}

/** Tests which pods an update stops and starts together. */
function strategyParts({ kubernetes: versions }: Options): Promise<Part[]> {
  return Promise.all(
    versions.map((version) => attempt(`strategies, Kubernetes ${version}`, () => proveStrategies(version))),
  );
}

/** Tests what an apply stores after one edit of a program or a manifest. */
async function applyParts({ kubernetes: versions, edits: only }: Options): Promise<Part[]> {
  return (await Promise.all(versions.map((version) => proveApplies(version, only)))).flat();
}

/** Tests the updates of Secrets, StorageClasses and other objects that `diff` calls rejected. */
function immutableParts({ kubernetes: versions }: Options): Promise<Part[]> {
  return Promise.all(
    versions.map((version) => attempt(`immutable fields, Kubernetes ${version}`, () => proveImmutable(version))),
  );
}

/** Tests what the fixes say about objects that already exist. */
function fixParts({ kubernetes: versions }: Options): Promise<Part[]> {
  return Promise.all(versions.map((version) => attempt(`fixes, Kubernetes ${version}`, () => proveFixes(version))));
}

/** Tests which evictions a PodDisruptionBudget allows. */
function evictionParts({ kubernetes: versions }: Options): Promise<Part[]> {
  return Promise.all(
    versions.map((version) => attempt(`evictions, Kubernetes ${version}`, () => proveEvictions(version))),
  );
}

/** Tests StatefulSets with deletion protection. */
async function protectionParts({ kubernetes: versions }: Options): Promise<Part[]> {
  const parts: Part[] = [];
  for (const version of versions) {
    parts.push(await attempt(`preventDeletion, Kubernetes ${version}`, () => proveProtection(version)));
  }
  return parts;
}

/** Tests PVCs that are restored from snapshots. */
function snapshotParts({ kubernetes: versions }: Options): Promise<Part[]> {
  return Promise.all(
    versions.map((version) => attempt(`claims from snapshots, Kubernetes ${version}`, () => proveSnapshots(version))),
  );
}

/** Tests a lower size for a PVC, and the revert of a bad image. */
function goingBackParts({ kubernetes: versions }: Options): Promise<Part[]> {
  return Promise.all(
    versions.map((version) => attempt(`going back, Kubernetes ${version}`, () => proveGoingBack(version))),
  );
}

/** Runs the commands that `diff` prints, on one Kubernetes version after the other. */
async function procedureParts({ kubernetes: versions }: Options): Promise<Part[]> {
  const parts: Part[] = [];
  for (const version of versions) {
    for (const tool of ['kubectl', 'Helm'] as const) {
      parts.push(await attempt(`procedures with ${tool}, Kubernetes ${version}`, () => proveProcedures(version, tool)));
    }
  }
  return parts;
}

function isNamedBy(texts: Options['edits'], { what }: { readonly what: string }): boolean {
  return texts?.some((text) => what.includes(text)) ?? true;
}

function listed({ read, rendered }: KnownFields): string {
  const all = [...new Set([...read.keys(), ...rendered])].sort();
  return all
    .map((field) => `${read.has(field) ? 'read' : '    '}  ${rendered.has(field) ? 'rendered' : '        '}  ${field}`)
    .join('\n');
}

function positive(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('a whole number from 1 is needed');
  return Number(text);
}

function main(): void {
  const options = new Command('test:all oracle')
    .option('--pages <folder>', 'where the pages are', PAGES)
    .option('--only <id...>', 'these rules alone')
    .addOption(new Option('--parts <name...>', 'these parts alone').choices(PART_NAMES).default(PART_NAMES))
    .addOption(
      new Option('--kubernetes <version...>', 'the versions to run')
        .choices([...VERSIONS, ...VERSIONS_BETWEEN])
        .default(VERSIONS.slice(-1)),
    )
    .option(
      '--count <number>',
      'how many sets of manifests with mistakes, and how many relations',
      positive,
      DEFAULT_COUNT,
    )
    .option('--seed <number>', 'what they are made from', positive, 1 + (Date.now() % 1e9))
    .option('--kinds <kind...>', 'mistakes in objects of these kinds alone')
    .option(
      '--edits <text...>',
      'in fields, relations, changes and applies, the edits with one of these texts in their names alone',
    )
    .option('--fields', 'list the fields in which mistakes are made')
    .parse()
    .opts<Options>();
  buildPrograms(options);
  const wanted = options.only ? ['pages'] : options.parts;
  if (wanted.includes('fields') || wanted.includes('relations')) {
    for (const { name, reason, proof } of [...KNOWN_DIFFERENCES, UNREADABLE]) {
      console.log(`known: ${name}: ${reason}; ${proof}\n`);
    }
  }
  if (wanted.includes('changes') || wanted.includes('applies')) {
    for (const { name, reason } of HARMLESS_AFTER_APPLY) console.log(`known: ${name}: ${reason}\n`);
  }
  for (const name of wanted) comparisonTest(name, () => PARTS.get(name)!(options));
}

main();
