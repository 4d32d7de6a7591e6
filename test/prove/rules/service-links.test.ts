import { replay } from '../../../src/prove/replay';
import { read } from '../manifests';
import { GRACE, changed, findingsOf, object } from './sound';

const rule = 'hygiene/service-links';
const kafka = (name: string, spec = '') =>
  `${object('v1', 'Service', name, `spec: {${spec}selector: {app: web}, ports: [{port: 9092}]}`)}`;
const image = ['registry.example:5000/db:17.2', 'confluentinc/cp-kafka:7.6.1'] as const;
const links = (text: string) => findingsOf(rule, text);

it('reports a variable that the image refuses, unless service links are off or the pod sets it', () => {
  const expected = [
    'error the Service kafka gives the pods of StatefulSet db the variable KAFKA_PORT=tcp://..., which db refuses',
  ];
  expect(links(changed(image) + kafka('kafka'))).toEqual(expected);
  expect(links(changed(image) + kafka('kafka', 'clusterIP: None, '))).toEqual([]);
  expect(links(changed(image) + kafka('kafka', 'type: ExternalName, externalName: kafka.example, '))).toEqual([]);
  expect(links(changed(image) + kafka('broker'))).toEqual([]);
  expect(links(changed(image, [GRACE, `${GRACE}      enableServiceLinks: false\n`]) + kafka('kafka'))).toEqual([]);
  expect(
    links(
      changed(image, ['        env:\n', '        env:\n        - {name: KAFKA_PORT, value: ""}\n']) + kafka('kafka'),
    ),
  ).toEqual([]);
});

it.each([
  ['neo4j:5.23.0', true],
  ['neo4j:2025.08-enterprise', true],
  ['neo4j', true],
  ['neo4j:4.4', false],
  ['neo4j:4', false],
  ['bitnami/neo4j:5.23.0', false],
])('knows whether %s refuses the variable of a Service called neo4j: %s', (name, isRefused) => {
  const text = changed(['registry.example:5000/db:17.2', name]) + kafka('neo4j');
  expect(links(text)).toEqual(
    isRefused
      ? ['error the Service neo4j gives the pods of StatefulSet db the variable NEO4J_PORT=tcp://..., which db refuses']
      : [],
  );
  expect(
    links(
      text.replace(
        '        env:\n',
        '        env:\n        - {name: NEO4J_server_config_strict__validation_enabled, value: "false"}\n',
      ),
    ),
  ).toEqual([]);
});

it('warns about a variable that a script uses as a port number', () => {
  const script = (text: string) =>
    changed(['        env:\n', `        command: [sh, -c, 'serve --port=${text}']\n        env:\n`]) + kafka('db');
  expect(links(script('${DB_PORT:-5432}'))).toEqual([
    'warning the Service db gives the pods of StatefulSet db the variable DB_PORT=tcp://..., which db takes for a port number',
  ]);
  expect(links(script('${DB_PORT##*:}'))).toEqual([]);
  expect(replay(read(script('${DB_PORT:-5432}')), { scenario: 'bootstrap' }).steps).not.toEqual([]);
});
