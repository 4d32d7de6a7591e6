import { allStructs, parseShape, type Shape } from '../../src/manifest/api/schema';
import { typed } from '../../src/manifest/api/typed';
import type { Deployment } from '../../src/manifest/api/types';
import type { Json, JsonObject } from '../../src/manifest/json';

// The check `types` fails if one of the marked lines compiles.
test('a mistyped field does not compile, and neither does unchecked JSON as a typed object', () => {
  const raw: JsonObject = {};
  // @ts-expect-error
  expect(typed(raw, 'Pod').spec?.serviceAcountName).toBeUndefined();
  // @ts-expect-error
  expect(typed(raw, 'HelmRelease').spec?.valueFrom).toBeUndefined();
  // @ts-expect-error
  expect(typed(raw, 'Application').spec?.source?.repoUrl).toBeUndefined();
  // @ts-expect-error
  const unchecked: Deployment = raw;
  expect(unchecked.spec).toBeUndefined();
});

test('an object that fits is not copied, and keeps unknown fields', () => {
  const pod = { spec: { containers: [{ name: 'db', future: 1 }] } };
  expect(typed(pod, 'Pod')).toBe(pod);
});

test('a field of another type is left out of a copy, which is made once', () => {
  const raw = { metadata: { name: 'db' }, spec: { replicas: 'three', selector: [], template: null } };
  const workload = typed(raw, 'Workload');
  expect(Object.keys(workload.spec!)).toEqual([]);
  expect(workload.metadata).toBe(raw.metadata);
  expect(raw.spec.replicas).toBe('three');
  expect(typed(raw, 'Workload')).toBe(workload);
});

test('required fields and odd items get zero values, so that items keep their indexes', () => {
  const { containers } = typed({ containers: [null, 'db', { name: 'db', ports: [{}] }] }, 'PodSpec');
  expect(containers).toEqual([{ name: '' }, { name: '' }, { name: 'db', ports: [{ containerPort: 0 }] }]);
});

test('values in a map of strings become text, and null is empty as in Go', () => {
  const labels = JSON.parse('{"a": 1, "b": true, "c": null, "__proto__": {"d": 1}}');
  expect(JSON.stringify(typed({ labels }, 'ObjectMeta').labels)).toBe(
    '{"a":"1","b":"true","c":"","__proto__":"{\\"d\\":1}"}',
  );
});

test('a version may be written as a number', () => {
  expect(typed({ version: 1.2 }, 'HelmChartSpec').version).toBe('1.2');
});

test.each<[Json | undefined]>([[undefined], [null], [1], ['pod'], [[{}]]])('%j is an empty struct', (value) => {
  expect(typed(value, 'PodSpec')).toEqual({ containers: [] });
});

test('each struct that a field names is defined', () => {
  const structs = allStructs();
  const isDefined = (shape: Shape): boolean =>
    'item' in shape ? isDefined(shape.item) : shape.kind === 'scalar' || structs.get(shape.name) !== undefined;
  const fields = structs.names.flatMap((name) => [...structs.get(name)!.values()]);
  expect(fields.length).toBeGreaterThan(1000);
  expect(fields.filter(({ type }) => !isDefined(parseShape(type)))).toEqual([]);
});
