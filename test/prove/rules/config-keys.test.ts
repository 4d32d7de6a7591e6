import { SOUND, changed, findingsOf, object } from './sound';

const rule = 'hygiene/config-keys';
const secret = (data: string) => SOUND + object('v1', 'Secret', 'db', data);
const keys = (text: string) => findingsOf(rule, text);

it('reports a key that the Secret lacks, and accepts keys in data and stringData', () => {
  expect(keys(secret('stringData: {password: x}'))).toEqual([
    'error no pod of StatefulSet db starts: Secret db has no key db-password',
  ]);
  expect(keys(secret('stringData: {db-password: x}'))).toEqual([]);
  expect(keys(secret('data: {db-password: eA==}'))).toEqual([]);
});

it('accepts an empty Secret, a Secret that is not among the files, and an optional key', () => {
  expect(keys(secret('type: Opaque'))).toEqual([]);
  expect(keys(SOUND)).toEqual([]);
  expect(
    keys(secret('stringData: {password: x}').replace('key: db-password}', 'key: db-password, optional: true}')),
  ).toEqual([]);
});

describe('a Secret that a controller makes', () => {
  const lacking = ['error no pod of StatefulSet db starts: Secret db has no key db-password'];
  const sealed = (spec: string) => keys(SOUND + object('bitnami.com/v1alpha1', 'SealedSecret', 'db', `spec: ${spec}`));
  const external = (spec: string) =>
    keys(SOUND + object('external-secrets.io/v1', 'ExternalSecret', 'db', `spec: ${spec}`));

  it('has the encrypted and the templated keys of its SealedSecret', () => {
    expect(sealed('{encryptedData: {password: AAAA}}')).toEqual(lacking);
    expect(sealed('{encryptedData: {db-password: AAAA}}')).toEqual([]);
    expect(sealed('{encryptedData: {password: AAAA}, template: {data: {db-password: x}}}')).toEqual([]);
    expect(
      sealed(
        '{encryptedData: {password: AAAA}, template: {metadata: {annotations: {sealedsecrets.bitnami.com/patch: "true"}}}}',
      ),
    ).toEqual([]);
  });

  it.each([
    ['{data: [{secretKey: password}]}', lacking],
    ['{data: [{secretKey: db-password}]}', []],
    ['{data: [{secretKey: db-password}], target: {template: {data: {url: x}}}}', lacking],
    ['{data: [{secretKey: db-password}], target: {template: {mergePolicy: Merge, data: {url: x}}}}', []],
    ['{data: [{secretKey: db-password}], target: {template: {metadata: {labels: {a: b}}}}}', []],
    ['{dataFrom: [{extract: {key: db}}], target: {template: {data: {url: x}}}}', lacking],
    ['{data: [{secretKey: password}], dataFrom: [{extract: {key: db}}]}', []],
    ['{data: [{secretKey: password}], target: {creationPolicy: Merge}}', []],
    ['{data: [{secretKey: password}], target: {template: {templateFrom: [{literal: x}]}}}', []],
    ['{data: [{secretKey: password}], target: {name: other}}', []],
  ])('is judged by the ExternalSecret %s', (spec, expected) => expect(external(spec)).toEqual(expected));
});

it('checks the keys of a projected volume', () => {
  const text = changed([
    'configMap: {name: db}',
    'projected: {sources: [{configMap: {name: db, items: [{key: db.conf, path: db.conf}]}}]}',
  ]);
  expect(keys(text + object('v1', 'ConfigMap', 'db', 'data: {main.conf: x}'))).toEqual([
    'error no pod of StatefulSet db starts: ConfigMap db has no key db.conf',
  ]);
  expect(keys(text + object('v1', 'ConfigMap', 'db', 'data: {db.conf: x}'))).toEqual([]);
});

it('checks the keys of a ConfigMap volume', () => {
  const text = changed(['configMap: {name: db}', 'configMap: {name: db, items: [{key: db.conf, path: db.conf}]}']);
  expect(keys(text + object('v1', 'ConfigMap', 'db', 'data: {main.conf: x}'))).toEqual([
    'error no pod of StatefulSet db starts: ConfigMap db has no key db.conf',
  ]);
  expect(keys(text + object('v1', 'ConfigMap', 'db', 'data: {db.conf: x}'))).toEqual([]);
});

// The API server's message: cannot unmarshal number into Go struct field ConfigMap.data of type string.
it('reports Secret data that are not base64, except placeholders that a tool replaces later', () => {
  expect(keys(secret('data: {db-password: "hunter2!"}'))).toEqual([
    'error no pod of StatefulSet db starts: the API server rejects Secret db, because db-password is not in base64',
  ]);
  expect(keys(secret('data: {db-password: aHVudGVyMiE=}'))).toEqual([]);
  expect(keys(secret('stringData: {db-password: "hunter2!"}'))).toEqual([]);
  for (const later of [
    'ENC[AES256_GCM,data:p9,type:str]',
    '<path:kv/db#password | base64encode>',
    'vault:secret/data/db#password',
  ]) {
    expect(keys(secret(`data: {db-password: "${later}"}`))).toEqual([]);
  }
});

it('reports values that YAML reads as numbers or booleans', () => {
  const refused = (kind: string, key: string) => [
    `error no pod of StatefulSet db starts: the API server rejects ${kind} db, because ${key} is not a string`,
  ];
  expect(keys(secret('stringData: {db-password: 12345}'))).toEqual(refused('Secret', 'db-password'));
  expect(keys(secret('stringData: {db-password: "12345"}'))).toEqual([]);
  expect(keys(SOUND + object('v1', 'ConfigMap', 'db', 'data: {port: 5432, debug: on}'))).toEqual(
    refused('ConfigMap', 'port'),
  );
  expect(keys(SOUND + object('v1', 'ConfigMap', 'other', 'data: {port: 5432}'))).toEqual([]);
});
