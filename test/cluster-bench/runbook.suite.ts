import { Bench } from './bench';
import { Scene, Wanted, startBench } from './diagnose/scene';
import { CORE } from '../../src/cli/core';
import { runCli } from '../cli/fake';

/** Goal: each command of the runbook of `prove`, typed after its event, ends the effect that the runbook names. */

let bench: Bench;
beforeAll(async () => {
  bench = await startBench();
});
afterAll(() => bench?.end());

const SET: Wanted = { spec: { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } } };

interface Event {
  /** Makes it happen to a set that runs. */
  readonly happen: (scene: Scene) => Promise<unknown>;
  /** @default - the set settles */
  readonly ended?: (scene: Scene) => Promise<unknown>;
}

const EVENTS: { readonly [event: string]: Event } = {
  'a broken image, then the fix': {
    happen: async (scene) => {
      await scene.update({ image: 'registry.test/server:missing' });
      await scene.shows(/ImagePullBackOff/);
      await scene.update({ image: 'registry.test/server:2' });
      await scene.kubectl('wait statefulset/db --for=jsonpath={.status.observedGeneration}=3');
    },
  },
  'two pods fail while scaling down': {
    happen: async (scene) => {
      await scene.kubectl('annotate pod db-1 db-2 \'bench/program={"without":"crashes"}\'');
      await scene.kubectl('wait statefulset/db --for=jsonpath={.status.readyReplicas}=1');
      await scene.change({ replicas: 1 });
      await scene.kubectl('wait statefulset/db --for=jsonpath={.status.observedGeneration}=2');
      expect(scene.pods.length).toBe(3);
    },
  },
  'a node stops answering': {
    happen: async (scene) => {
      await scene.nodes.switchOff(scene.nodeOf('db-0'));
      await scene.kubectl('delete pod db-0 --wait=false');
    },
  },
  'a PVC is deleted by hand': {
    happen: async (scene) => {
      await scene.type(`kubectl cordon -l pool=${scene.pool}`);
      await scene.kubectl('delete pod db-0');
      await scene.shows(/"Unschedulable"/);
      await scene.kubectl('delete pvc data-db-0');
      await scene.type(`kubectl uncordon -l pool=${scene.pool}`);
    },
  },
  'the StatefulSet is deleted just after it was made': {
    // The claim has no owner yet when the set goes.
    happen: (scene) =>
      scene.type(
        `kubectl -n ${scene.namespace} delete statefulset db --cascade=orphan && kubectl -n ${scene.namespace} delete pods --all`,
      ),
    ended: (scene) => scene.until('deleted', () => scene.volumes['data-db-0'] === undefined),
  },
};

/** By event. An action in words has its command in the remedy of its example. */
function runbookOf({ manifest, namespace }: Scene): Map<string, string> {
  const stdin = () => Buffer.from(JSON.stringify({ ...manifest, metadata: { name: 'db', namespace } }));
  const { out, error } = runCli(['prove', '-', '--output', 'json'], CORE, { stdin });
  expect(error).toBe('');
  const [{ cells }] = JSON.parse(out).sets;
  return new Map(
    cells
      .filter(({ diagnostic }: any) => diagnostic?.runbook)
      .map(
        ({
          diagnostic: {
            runbook: { event, action },
          },
          counterexample,
        }: any) => [event, action.startsWith('kubectl ') ? action : counterexample.remedy],
      ),
  );
}

test.concurrent.each(Object.entries(EVENTS))(
  '%s',
  async (name, { happen, ended }) => {
    const scene = new Scene(bench, name.toLowerCase().replace(/\W+/g, '-'));
    await scene.open();
    await scene.ownNodes({}, {}, {});
    await scene.run(SET);
    const runbook = runbookOf(scene);
    expect([...runbook.keys()].sort()).toEqual(Object.keys(EVENTS).sort());
    const node = scene.nodeOf('db-0');
    await happen(scene);
    await scene.type(runbook.get(name)!.replace('NODE', node));
    await (ended?.(scene) ?? scene.settled());
  },
  400_000,
);
