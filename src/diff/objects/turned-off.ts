// Values of a Helm release that turn off a database of its chart, or the persistence of one.
import { type ChartRelease, releasesOf } from './chart-releases';
import { type Switches, switchesOf } from './chart-values';
import type { Json } from '../../rules/rule';
import { dataOfChart, isBundledByAnyChart, serverOfChart } from '../../software/catalogs/charts';
import { COPYING_PAGE } from '../../software/copying';
import { hazard, ofWholeObject } from '../engine/change';
import { isSame } from '../engine/differences';
import type { Renderings } from '../engine/renderings';
import type { Results } from '../engine/results';

/** What is lost if a switch goes from on to off. */
interface Loss {
  /** Completes "the chart …". */
  readonly outcome: string;
  /** Whether the switch is known to mean that in this chart. */
  readonly isCertain: boolean;
}

const PERSISTENCE = /^persisten(ce|tVolume(Claim)?)$/;
/** The persistence of the server itself, and not that of its replicas or backups. */
const MAIN_PERSISTENCE = /^((primary|master)\.)?persistence$/;
/** Keys that do not say which server they stand for. */
const ANY_DATABASE = /^(db|database|internalDatabase)$/;
const WAY_OUT = `keep it on until its data has been copied, as described in ${COPYING_PAGE}`;

/** Unchanged objects are read too, since their values may be in a ConfigMap or a Secret. */
export function reportTurnedOff({ paired, before, after }: Renderings, results: Results): void {
  for (const { old, next } of paired.others) {
    if (old === undefined || next === undefined) continue;
    const earlier = new Map(releasesOf(old, before).map((release) => [keyOf(release), release]));
    for (const release of releasesOf(next, after)) {
      const values = earlier.get(keyOf(release))?.values;
      if (values === undefined || isSame(values, release.values)) continue;
      reportRelease(next, release, switchesOf(values), results);
    }
  }
}

function keyOf({ namespace, name, chart }: ChartRelease): string {
  return `${namespace}/${name}/${chart}`;
}

function reportRelease(object: Json, release: ChartRelease, old: Switches, results: Results): void {
  const next = switchesOf(release.values);
  for (const name of new Set([...old.keys(), ...next.keys()])) {
    const [from, to] = [old.get(name)?.isOn, next.get(name)?.isOn];
    if (from === false || to === true || isInPartThatIsOff(name, old) || isInPartThatIsOff(name, next)) continue;
    const loss = lossOf(name, release, old);
    if (loss === undefined) continue;

    const [field, path] = [`${name}.enabled`, next.get(name)?.path];
    const chart = `the chart ${release.chart}`;
    if (loss.isCertain && from === true && to === false) {
      const verdict = hazard('diff-database-removed', `with ${field}: false, ${chart} ${loss.outcome}; ${WAY_OUT}`);
      const identity = { what: `${release.namespace}/${release.name}`, values: [field] };
      results.add(object, { ...ofWholeObject(verdict), ...(path && { path, before: path, from, to }), identity });
    } else {
      const message = `${conditionOf(from, to)}, ${chart} ${loss.outcome}; render it with the old and the new values, and compare those`;
      results.addConcerns(object, [{ topic: 'data', field: `value ${field}`, path, message }]);
    }
  }
}

/** The defaults of a chart are not in the manifests. */
function conditionOf(from: boolean | undefined, to: boolean | undefined): string {
  if (from === undefined) return 'is now false; if it was true by default';
  return to === undefined
    ? 'is no longer set to true; if it is false by default'
    : 'is now false; if it means what it usually does';
}

function isInPartThatIsOff(name: string, switches: Switches): boolean {
  const keys = name.split('.');
  return keys.some((_, i) => switches.get(keys.slice(0, i).join('.'))?.isOn === false);
}

function lossOf(name: string, release: ChartRelease, old: Switches): Loss | undefined {
  const keys = name.split('.');
  const ofChart = dataOfChart(release.chart, release.repository);
  if (keys.some((key) => PERSISTENCE.test(key))) return lossOfPersistence(keys, ofChart);
  if (/external/i.test(name)) return undefined;

  const server = serverOfChart(keys.at(-1)!);
  if (server === undefined && !ANY_DATABASE.test(keys.at(-1)!)) return undefined;
  // Further down, or in an unknown chart, a key such as `kafka` may only say what the application connects to.
  const isSubchart =
    server !== undefined && keys.length === 1 && (ofChart !== undefined || isBundledByAnyChart(server));
  const hadNoVolume = ['', 'master.', 'primary.'].some((part) => old.get(`${name}.${part}persistence`)?.isOn === false);
  return {
    outcome: `removes its ${server ?? 'database'} and may delete its PVCs`,
    isCertain: isSubchart && !hadNoVolume,
  };
}

function lossOfPersistence(keys: readonly string[], ofChart: string | undefined): Loss {
  const ofSubchart = serverOfChart(keys[0]);
  const data = ofSubchart ?? ofChart;
  const isCertain = data !== undefined && MAIN_PERSISTENCE.test(keys.slice(ofSubchart ? 1 : 0).join('.'));
  const outcome = isCertain
    ? `no longer keeps the data of ${data} on a PVC, so new pods start empty`
    : 'no longer keeps this data on a PVC, so new pods start without it';
  return { outcome, isCertain };
}
