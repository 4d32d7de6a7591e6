/**
 * The models of two engines whose annotation says `peers-of-last-run`. With the settings of this library, their servers
 * need fewer peers than that: test/counterexamples. The annotation stays, so manifests of every release get these.
 */
import { READY_MAJORITY, READY_PRIMARY, type ReadinessModel } from '../../cluster/problem';
import { engineOf } from '../../images';
import { versionOf } from '../../images/reference';
import { compared } from '../../images/versions';
import type { ManifestObject, StatefulSet } from '../../manifest/objects';
import { ownEngineOf } from '../database';

/** From this release on, RabbitMQ keeps its metadata in Khepri: https://www.rabbitmq.com/docs/metadata-store */
const KHEPRI = [4, 2];

export function refinedModel(
  manifest: ManifestObject<StatefulSet>,
): { model: ReadinessModel; text: string } | undefined {
  const { spec } = manifest.object;
  const [server] = spec.template.spec.containers;
  if (server === undefined || spec.podManagementPolicy !== 'Parallel') return undefined;
  const engine = ownEngineOf({ manifest });
  if (engine === 'postgresql' && engineOf(server)?.name === 'patroni') {
    return { model: READY_PRIMARY, text: 'primary (under Patroni, a standby needs a server with the latest writes)' };
  }
  if (engine === 'rabbitmq' && compared(versionOf(server.image ?? '') ?? [0], KHEPRI) >= 0) {
    return { model: READY_MAJORITY, text: "majority (RabbitMQ's metadata store needs one to start)" };
  }
  return undefined;
}
