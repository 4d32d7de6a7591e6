/**
 * Goal: the comparison of plans with recorded changes notices each object on which the cluster and the plan disagree.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { refusalsIn } from '../../conformance/kubectl-errors';
import { compareChanges } from '../../conformance/plan-changes';
import { changed, SET } from '../plan/manifests';

const REFUSED = 'The StatefulSet "db" is invalid: spec.serviceName: Invalid value: "new": field is immutable';

describe('refusals that kubectl prints', () => {
  test.each([
    ['one cause', REFUSED, [{ kind: 'StatefulSet', name: 'db', fields: ['spec.serviceName'] }]],
    [
      'a list of causes',
      'The PersistentVolumeClaim "files" is invalid: \n* metadata.annotations.example.com/class: Invalid value: "b": field is immutable\n* spec: Forbidden: spec is immutable after creation, spec.x\n@@ -1 +1 @@\n-  "StorageClassName": "a",',
      [{ kind: 'PersistentVolumeClaim', name: 'files', fields: ['metadata.annotations.example.com/class', 'spec'] }],
    ],
    [
      'several objects, each with its patch',
      'Error from server (Invalid): error when applying patch:\n{"spec":{"a":1}}\nfor: "STDIN": error when patching "STDIN": Service "db" is invalid: [spec.clusterIPs[0]: Invalid value: ["None"]: may not change once set, spec.ports: Required value]\n' +
        'Error from server (Forbidden): error when patching "STDIN": persistentvolumeclaims "files" is forbidden: only dynamically provisioned pvc can be resized',
      [
        { kind: 'Service', name: 'db', fields: ['spec.clusterIPs[0]', 'spec.ports'] },
        { kind: 'persistentvolumeclaims', name: 'files', fields: [] },
      ],
    ],
  ])('%s', (_, printed, expected) => {
    expect(refusalsIn(printed)).toEqual(expected);
  });
});

const SERVICE =
  'apiVersion: v1\nkind: Service\nmetadata: { name: web }\nspec: { clusterIP: None, ports: [{ port: 80 }] }\n';

/** A recording in which nothing happens to the set. */
const TRUTH = {
  id: 'both',
  version: 'v1.37.3',
  error: REFUSED,
  rollout: false,
  state: 'settled',
  adapted: {},
  sets: {},
  pod_deletions: [],
  pod_creations: [],
  pvc_created: [],
  pvc_deleted: [],
  pvc_orphaned: [],
  not_in_new: [],
  race: [],
};

describe('changes', () => {
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'plans-'));
    mkdirSync(join(folder, 'both'));
    writeFileSync(join(folder, 'both/OLD.yaml'), `${SET}---\n${SERVICE}`);
    writeFileSync(
      join(folder, 'both/NEW.yaml'),
      `${changed(SET, 'serviceName: db', 'serviceName: new')}---\n${changed(SERVICE, 'None', '10.0.0.7')}`,
    );
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  const aspectsFor = (truth: object): string[] => {
    const file = join(folder, 'truth.jsonl');
    writeFileSync(file, JSON.stringify(truth));
    return compareChanges(file).differences.map(({ aspect, theirs, ours }) => `${aspect}: ${theirs}, not ${ours}`);
  };

  test('an object that only the plan refuses counts, also beside another refused object', () => {
    const set = '{"name":"db","fields":["spec.serviceName"]}';
    expect(aspectsFor(TRUTH)).toEqual([
      `refused: [${set}], not [${set},{"name":"web","fields":["spec.clusterIPs[0]"]}]`,
    ]);
  });

  test('the exit code and the names in the text are compared with the expected answer', () => {
    const expected = { exit: 0, names: [['db'], ['files', 'web'], ['other']], why: 'for the test' };
    expect(aspectsFor({ ...TRUTH, refused: ['db', 'web'], expect: expected })).toEqual([
      'exit code (for the test): 0, not 1',
      'names in the text: [["other"]], not []',
    ]);
  });
});
