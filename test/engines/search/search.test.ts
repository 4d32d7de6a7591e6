import { Credentials, Engine } from '../../../src';
import { synthesized } from '../shared/synthesized';

test.each([
  ['2.12.0', false],
  ['2.19.0', false],
  ['2.19.1', true],
  ['3.0.0', true],
])('OpenSearch %s reloads certificates itself: %s', (version, reloads) => {
  const objects = synthesized({
    name: 'db',
    engine: Engine.opensearch({ version }),
    replicas: 3,
    credentials: Credentials.fromSecretName('passwords'),
    tlsSecretName: 'certificate',
  });
  const { metadata, spec } = objects.find(({ kind }) => kind === 'StatefulSet');
  expect([
    JSON.stringify(spec).includes('hot_reload'),
    'secret.reloader.stakater.com/reload' in metadata.annotations,
  ]).toEqual([reloads, !reloads]);
});
