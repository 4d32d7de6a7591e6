import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Chart, Size, Testing } from 'cdk8s';
import { app } from '../../../examples/etcd/main';
import { Engine, ReadinessModel, StatefulDatabase } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';
import { blocksOf } from '../../docs/page';
import { Cluster } from '../../nodes/cluster';
import { etcdImage } from '../etcd/images';

/** The example for `Engine.custom` in the API documentation. */
function documented(): Chart {
  const source = readFileSync(join(__dirname, '../../../src/constructs/engines/engine.ts'), 'utf8').replace(
    /^ {3}\* ?/gm,
    '',
  );
  const [{ text }] = blocksOf(source).filter((block) => block.text.startsWith('Engine.custom('));
  const engine = new Function('Engine', 'ReadinessModel', 'kplus', `return ${text}`)(Engine, ReadinessModel, kplus);
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'locks', { name: 'locks', engine, replicas: 3, storage: Size.gibibytes(1) });
  return chart;
}

test.each([
  ['the API documentation', documented()],
  ['examples/etcd', app.charts[0]],
])('the custom engine in %s starts, and keeps its data after a server is killed', async (_, chart) => {
  const cluster = new Cluster({ imageOf: (name) => ({ ...etcdImage(name), packages: ['busybox', 'curl'] }) });
  try {
    cluster.apply(Testing.synth(chart));
    await cluster.settled('locks');
    const ask = (ordinal: number, path: string, body: object) =>
      cluster.exec(`locks-${ordinal}`, 'etcd', [
        'curl',
        '-s',
        `http://locks-client:2379/v3/kv/${path}`,
        '-d',
        JSON.stringify(body),
      ]);
    const [key, value] = ['key', 'value'].map((text) => Buffer.from(text).toString('base64'));
    expect(JSON.parse((await ask(0, 'put', { key, value })).stdout)).toMatchObject({ header: { revision: '2' } });
    cluster.pod('locks-0').container('etcd').signal('SIGKILL');
    await cluster.until('it is started again', () => cluster.pod('locks-0').restarts > 0);
    await cluster.settled('locks');
    for (const ordinal of [0, 1, 2])
      expect(JSON.parse((await ask(ordinal, 'range', { key })).stdout)).toMatchObject({ kvs: [{ key, value }] });
  } finally {
    await cluster.end();
  }
});
