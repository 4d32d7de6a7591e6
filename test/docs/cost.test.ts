/** Goal: the page for production states what its example requests. runbooks/at-rest.suite.ts measures the use. */
import { snippet, textOf } from './manual';
import { synthesized } from './program';
import { quantityOf } from '../../src/manifest/quantity';

test('the requests of the page are the sum over the pods that always run', () => {
  const workloads = synthesized(snippet('how-to/run-a-database', 'const bucket')).filter(({ kind }) =>
    ['StatefulSet', 'Deployment'].includes(kind),
  );
  const requests = workloads.flatMap(({ spec: { replicas, template } }) => {
    const sidecars = (template.spec.initContainers ?? []).filter(
      ({ restartPolicy }: any) => restartPolicy === 'Always',
    );
    const ofPod = [...template.spec.containers, ...sidecars].map(({ resources }) => resources.requests);
    return Array.from({ length: replicas }, () => ofPod).flat();
  });
  const total = (resource: string, unit: number): string =>
    (requests.reduce((sum, each) => sum + Number(quantityOf(each[resource]).nanos), 0) / unit).toLocaleString('en');
  expect(textOf('how-to/run-a-database')).toContain(
    `requests ${total('cpu', 1e6)}m of CPU and ${total('memory', 1e9 * 2 ** 20)} MiB of memory`,
  );
});
