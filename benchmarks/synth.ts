import { App, Chart, Size } from 'cdk8s';
import { WebChart, WebChartProps } from '../examples/web/main';
import { PlainWebChart } from '../examples/web/plain';

/**
 * `npm run bench -- synth`: compares the processor time to synthesize a StatefulWorkload with that for the same objects written with cdk8s-plus alone
 * (test/examples/plain.test.ts checks that they are the same). Each round builds both, and the median of the quotients counts, so that changes of the
 * machine's speed affect both alike.
 */

const WARM_UP = 20;
const ROUNDS = 100;
/** Charts per measurement, because the clock of a process is too coarse for one. */
const CHARTS = 5;

const PROPS: WebChartProps = {
  service: 'nginx',
  claim: 'www',
  storage: Size.gibibytes(1),
  storageClassName: 'standard',
};

type ChartClass = new (scope: App, id: string, props: WebChartProps) => Chart;

function milliseconds(chart: ChartClass): number {
  const before = process.cpuUsage();
  for (let i = 0; i < CHARTS; i++) {
    const app = new App();
    new chart(app, 'web', PROPS);
    app.synthYaml();
  }
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000 / CHARTS;
}

function median(numbers: number[]): number {
  return [...numbers].sort((a, b) => a - b)[Math.floor(numbers.length / 2)];
}

const rounds = Array.from({ length: WARM_UP + ROUNDS }, () => ({
  ours: milliseconds(WebChart),
  plain: milliseconds(PlainWebChart),
})).slice(WARM_UP);
const ours = median(rounds.map((round) => round.ours));
const plain = median(rounds.map((round) => round.plain));
console.log(
  `StatefulWorkload ${ours.toFixed(2)} ms, cdk8s-plus ${plain.toFixed(2)} ms, quotient ${median(rounds.map((round) => round.ours / round.plain)).toFixed(2)} (wanted: at most 1.3)`,
);
