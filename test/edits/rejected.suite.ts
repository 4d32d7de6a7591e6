/** Goal: the API server refuses each edit that the table calls `rejected`. No server has to run for that. */
import { COLUMNS, findExpectation } from './expected';
import { outcome, versionsOf } from './outcome';
import { rowNames } from './rows';
import { withCluster } from '../engines/shared/drill';
import { TARGETS } from '../engines/targets';
import { recorded } from '../nodes/record';

/** The StatefulSet among some manifests, without pods, for the namespace of the test. */
function setAmong(manifests: string): string {
  const { metadata, spec, ...set } = manifests
    .split('\n---\n')
    .map((each) => JSON.parse(each))
    .find(({ kind }) => kind === 'StatefulSet');
  return JSON.stringify({ ...set, metadata: { ...metadata, namespace: undefined }, spec: { ...spec, replicas: 0 } });
}

const ENGINES = ['etcd', 'mariadb', 'mongodb', 'mysql', 'postgresql', 'valkey'];
const EDITED = TARGETS.filter(({ descriptor }) => ENGINES.includes(descriptor.name));

test.each(EDITED)('$descriptor.name', ({ descriptor, server, imageOf }) =>
  withCluster({ imageOf }, (cluster) => {
    const edits = rowNames(descriptor).flatMap((name) =>
      findExpectation(descriptor, name).answers.flatMap((answer, index) =>
        answer === '`rejected`'
          ? [{ cell: `${name} ${COLUMNS[index]}`, versions: versionsOf(descriptor, name)[index] }]
          : [],
      ),
    );
    return recorded(
      { table: 'edits', server, event: 'refused edits', cells: edits.map(({ cell }) => cell) },
      async () => {
        expect(edits.length).toBeGreaterThan(0);
        for (const { cell, versions } of edits) {
          expect([cell, outcome(...versions)]).toEqual([cell, '`rejected`']);
          const [old, written] = versions.map((each) => setAmong(each!));
          await cluster.type('kubectl delete statefulset --all && kubectl apply -f -', old);
          expect([cell, await cluster.type('kubectl apply -f - || true', written)]).toEqual([
            cell,
            expect.stringContaining('is invalid'),
          ]);
        }
      },
    );
  }),
);
