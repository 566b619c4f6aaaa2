import { Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';
import type { CheckedConstruct } from './checked-construct';
import { judgeApp } from './judge';
import { Links } from './links';
import { RenderedApp } from './rendered-app';
import type { Finding } from '../../rules/finding';

/** The manifests of an app, and what the rules have found in them. */
export interface Verdict {
  readonly links: Links;
  readonly rendered: RenderedApp;
  readonly findings: ReadonlyMap<CheckedConstruct, readonly Finding[]>;
  readonly failed: boolean;
}

type Charts = ReadonlyMap<Chart, readonly CheckedConstruct[]>;

/** The five stages from props to YAML. */
export function verdictOn(root: IConstruct, constructs: readonly CheckedConstruct[]): Verdict {
  // 1. Copy. Every constructor and method has called copyInput(), so the declarations hold only their own data.
  const declarations = constructs.map(({ _internals }) => _internals.declaration);

  // 2. Link. The declarations act on what the rest of the app declares.
  const links = new Links(root, declarations);

  // 3. Render every object of the charts that have one of our constructs.
  const charts = Map.groupBy(constructs, (construct) => Chart.of(construct));
  const rendered = render(root, charts);

  // 4. Judge. The checks of the declarations and the rules all read these manifests.
  const findings = judgeApp(rendered, charts);
  const failed = [...findings.values()].some((list) => list.some(({ severity }) => severity === 'error'));

  // 5. Write. cdk8s gets these very manifests from Registry.written(), or an error.
  return { links, rendered, findings, failed };
}

function render(root: IConstruct, charts: Charts): RenderedApp {
  const declarations = [...charts.values()].flat().map(({ _internals }) => _internals.declaration);
  const revisions = declarations.map(({ revision }) => revision);
  const rendered = new RenderedApp(root);
  for (const chart of charts.keys()) rendered.inChart(chart);
  // A lazy value that calls self() adds a variable to pods that may have been rendered already.
  return declarations.every(({ revision }, i) => revision === revisions[i]) ? rendered : render(root, charts);
}
