import type { Screen } from './view';
import { kubectl } from '../../advice/kubectl';
import type { Snapshot, Timeline, TimelineStep } from '../../prove/timeline';

type SetName = Pick<Timeline, 'set' | 'namespace'>;

/** The output of kubectl at a moment, without ages, because the model has no clock. */
export function screensOf(
  place: SetName,
  snapshot: Snapshot,
  rollout: string | undefined,
  step?: TimelineStep,
): Screen[] {
  const nothing = `No resources found in ${place.namespace} namespace.`;
  const listed = (command: string, heading: readonly string[], rows: readonly (readonly string[])[]): Screen => ({
    command: kubectl(place, command),
    rows: rows.length === 0 ? [[nothing]] : [heading, ...rows],
  });
  const { claims, nodes = [], leftovers } = snapshot;
  return [
    podScreen(snapshot, listed),
    ...(rollout === undefined
      ? []
      : [{ command: kubectl(place, `rollout status statefulset/${place.set}`), rows: [[rollout]] }]),
    ...(step === undefined || step.events.length === 0
      ? []
      : [
          listed(
            'events',
            ['TYPE', 'REASON', 'OBJECT', 'MESSAGE'],
            step.events.map(({ type, reason, object, message }) => [type, reason, object, message]),
          ),
        ]),
    ...(step?.drain === undefined ? [] : [{ command: 'kubectl drain', rows: step.drain.map((line) => [line]) }]),
    ...(claims.length === 0 && snapshot.pods.length > 0
      ? []
      : [
          listed(
            'get pvc',
            ['NAME', 'STATUS', 'CAPACITY', 'ACCESS MODES', 'STORAGECLASS'],
            claims.map(({ name, status, capacity, accessModes, storageClass }) => [
              name,
              status,
              capacity,
              accessModes,
              storageClass,
            ]),
          ),
        ]),
    ...(nodes.every(({ status }) => status === 'Ready')
      ? []
      : [
          {
            command: 'kubectl get nodes',
            rows: [['NAME', 'STATUS'], ...nodes.map(({ name, status }) => [name, status])],
          },
        ]),
    ...(leftovers.length === 0
      ? []
      : [
          {
            command: 'not shown by kubectl',
            rows: leftovers.map(({ name, node }) => [
              `a process of ${name} still runs${node === undefined ? '' : ` on ${node}`}`,
            ]),
          },
        ]),
  ];
}

function podScreen(
  { pods, revisions }: Snapshot,
  listed: (command: string, heading: readonly string[], rows: readonly (readonly string[])[]) => Screen,
): Screen {
  const hasNodes = pods.some(({ node }) => node !== undefined);
  const isMixed = revisions.length > 1;
  return listed(
    `get pods${hasNodes ? ' -o wide' : ''}${isMixed ? ' -L controller-revision-hash' : ''}`,
    [
      'NAME',
      'READY',
      'STATUS',
      'RESTARTS',
      ...(hasNodes ? ['IP', 'NODE'] : []),
      ...(isMixed ? ['CONTROLLER-REVISION-HASH'] : []),
    ],
    pods.map(({ name, ready, status, restarts, address, node, revision }) => [
      name,
      ready,
      status,
      String(restarts),
      ...(hasNodes ? [address || '<none>', node || '<none>'] : []),
      ...(isMixed ? [revision] : []),
    ]),
  );
}
