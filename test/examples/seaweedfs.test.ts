import '../../examples/seaweedfs/main.test';
import { Testing } from 'cdk8s';
import { SeaweedFsChart, type SeaweedFsChartProps } from '../../examples/seaweedfs/main';
import { compare } from '../../src/diff/pipeline/compare';

const chartOf = (props: SeaweedFsChartProps) => new SeaweedFsChart(Testing.app(), 'seaweedfs', props);

describe('each merge of the scale-down in the README of the example seaweedfs', () => {
  test.each<[SeaweedFsChartProps, SeaweedFsChartProps, string[], number]>([
    [{ replicas: 5 }, { replicas: 5, drainTo: 3 }, [], 1],
    [{ replicas: 5, drainTo: 3 }, { replicas: 3 }, ['diff-replicas-down'], 0],
    [{ replicas: 3 }, { replicas: 3, formerReplicas: 5 }, [], 2],
  ])('from %j to %j restarts no pod, has the hazards %j and %i Jobs to review', (old, next, hazards, jobs) => {
    const chart = chartOf(next);
    const { changes, forecasts, notJudged } = compare(chartOf(old).toJson(), chart.toJson(), { minor: 35 });
    expect(chart.workload.findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
    expect(forecasts.filter(({ restarts }) => restarts !== 'none')).toEqual([]);
    expect(changes.filter(({ effect }) => effect === 'hazard').map(({ ruleId }) => ruleId)).toEqual(hazards);
    expect(notJudged.filter(({ field }) => field.startsWith('Job '))).toHaveLength(jobs);
  });
});
