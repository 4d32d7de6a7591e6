import { Engine } from '../../../src';
import { synthesized } from '../shared/synthesized';

const podOf = (exporterImage?: string): any =>
  synthesized({
    name: 'db',
    engine: Engine.kafka({ version: '4.3.1', exporterImage }),
    replicas: 3,
    metrics: true,
  }).find(({ kind }) => kind === 'StatefulSet').spec.template.spec;

test('the server loads the Java agent that the init container copies', () => {
  const {
    initContainers: [agent],
    containers: [server],
  } = podOf();
  expect(agent.image).toMatch(/\/autoinstrumentation-java:2\./);
  const [, file, folder] = agent.command;
  expect(server.env).toContainEqual({ name: 'JAVA_AGENT', value: `${folder}${file}` });
  expect(server.volumeMounts).toContainEqual({ ...agent.volumeMounts[0], readOnly: true });
  expect(podOf('agent:1').initContainers[0].image).toBe('agent:1');
});
