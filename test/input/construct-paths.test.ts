import { withConstructs } from '../../src/input/construct-paths';
import { readManifests } from '../../src/manifest/read';

test('an object gets its construct without being parsed', () => {
  const bytes = new TextEncoder().encode('apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n');
  const { manifests } = readManifests([{ path: 'app.k8s.yaml', bytes }]);
  const [object] = withConstructs(manifests, () => 'app/settings').others;
  expect(Object.getOwnPropertyDescriptor(object, 'raw')).toHaveProperty('get', expect.any(Function));
  expect(object.at('metadata', 'name')).toEqual({
    file: 'app.k8s.yaml',
    line: 4,
    column: 3,
    construct: 'app/settings',
  });
});
