import { changed, findings, object } from './sound';

const rule = 'hygiene/variables';
const ENV = '- {name: DB_PASSWORD,';
const POD = '{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}';
const env = (...variables: readonly string[]) =>
  findings(changed([ENV, [...variables.map((each) => `- ${each}`), ENV].join('\n        ')]));
const unexpanded = (severity: string, text: string) => [
  expect.stringMatching(new RegExp(`^${rule} ${severity} 20:\\d\\d \\$\\(${text}`)),
];

it('reports a variable that is used before its definition, as an error in a node name', () => {
  expect(env('{name: NODE, value: rabbit@$(POD)}', POD)).toEqual(
    unexpanded('error', 'POD\\) is not replaced in NODE of StatefulSet db: it is defined further down'),
  );
  expect(env('{name: A, value: $(B)}', '{name: B, value: b}')).toEqual(unexpanded('warning', 'B\\) is not replaced'));
});

it('reports a variable that is not defined', () => {
  expect(env('{name: NODE, value: rabbit@$(HOSTNAME)}')).toEqual(
    unexpanded('warning', 'HOSTNAME\\) is not replaced in NODE of StatefulSet db: no variable has that name'),
  );
});

it('accepts variables that the kubelet replaces, and escaped ones', () => {
  expect(env(POD, '{name: NODE, value: rabbit@$(POD)}')).toEqual([]);
  expect(env('{name: PRICE, value: $$(POD)}')).toEqual([]);
  expect(env('{name: URL, value: "http://$(WEB_SERVICE_HOST):$(WEB_SERVICE_PORT_HTTP)$(WEB_PORT)"}')).toEqual([]);
  // The missing ConfigMap may define the variable.
  expect(
    findings(
      changed([
        `env:\n        ${ENV}`,
        `envFrom: [{configMapRef: {name: more}}]\n        env:\n        - {name: A, value: $(B)}\n        ${ENV}`,
      ]),
    ),
  ).toEqual([]);
});

it('reads variables that double each other', () => {
  const doubling = Array.from({ length: 60 }, (_, n) => `{name: V${n + 1}, value: $(V${n})$(V${n})}`);
  expect(env('{name: V0, value: ab}', ...doubling)).toEqual([]);
});

it('searches a Secret among the files', () => {
  const given = (data: string) =>
    findings(
      changed([
        `env:\n        ${ENV}`,
        `envFrom: [{prefix: DB_, secretRef: {name: more}}]\n        env:\n        - {name: A, value: $(DB_B)}\n        ${ENV}`,
      ]) + object('v1', 'Secret', 'more', data),
    );
  expect(given('stringData: {B: b}')).toEqual([]);
  expect(given('stringData: {C: c}')).toEqual([
    expect.stringContaining('$(DB_B) is not replaced in A of StatefulSet db: no variable has that name'),
  ]);
});
