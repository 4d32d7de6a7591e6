/** A database that has run without a certificate begins to issue one, as it does with the update from release 1.7.0. */
import { splitsServers } from './certificates';
import { switchesKafkaPasswords } from './kafka-passwords';
import { addsServers, fullStop, MERGE, stepsWithoutMixing } from './own-members';
import { clientsOf, mountsAuthority } from './unencrypted-clients';
import { kubectlIn } from '../../../advice/kubectl';
import type { Step } from '../../../advice/step';
import { typed } from '../../../manifest/api/typed';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { podSpec } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { databaseOf, demandsTls, ownEngineOf } from '../../../subject/database';
import { type Edit, getsIssuedCertificate } from '../../changes/own-database';
import { command, recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { breaks, detail, detailIf, listed, podNames } from '../details';
import { ruleFor } from '../rule';

const hasContainer = ({ manifest }: Subject, container: string): boolean =>
  podSpec(manifest.raw).containers.some(({ name }) => name === container);

/** Connections that are open stay so, and the members go on until they stop. */
const UPDATE_MEMBERS =
  'export ETCDCTL_ENDPOINTS=$SCHEME://$POD_NAME.$SERVICE:2379; members=$(etcdctl member list) && echo "$members" | ' +
  'while IFS=", " read -r id _ _ url _; do etcdctl member update "$id" "--peer-urls=https://${url#*://}" || exit; done';

/** etcd keeps the scheme of its members in its data. */
function memberSteps(set: Subject): Step[] {
  if (ownEngineOf(set) !== 'etcd') return [];
  const words = 'give each member its https address';
  if (!hasContainer(set, 'members')) return [{ words: `${words}, with etcdctl member update` }];
  const update = ['exec', podNames(set)[0], '-c', 'members', '--', '/shell/sh', '-c', UPDATE_MEMBERS];
  return [{ words: `${words}:` }, command(kubectlIn(set, update))];
}

function stepsToClose(change: Edit): Detail {
  const { after } = change;
  if (addsServers(change)) return { ...stepsWithoutMixing(change), label: 'or' };
  const connect = { words: 'give each application its certificate with connect, and make its code use the files' };
  const first = demandsTls(after) ? [connect] : [];
  // A single server restarts by itself, so its address has to change before.
  if (after.replicas === 1) return recipe('or', [...first, ...memberSteps(after), MERGE]);
  return recipe('or', [...first, MERGE, ...memberSteps(after), fullStop(after)]);
}

function afterFullStop(change: Edit): Consequence | undefined {
  const { before, after } = change;
  const isAlone = before.replicas <= 1 && after.replicas <= 1;
  // Stopped servers start together, and then only etcd needs a step.
  if ((isAlone || before.replicas === 0) && !demandsTls(after)) return undefined;
  const keep = detail('instead', 'keep it as it is: write tls: false in the StatefulDatabase');
  const steps =
    before.replicas === 0 || after.replicas === 0
      ? detail('or', 'run the servers with tls: false first. `plan` then has the steps that close them')
      : stepsToClose(change);
  return breaks('certificates', [
    ...detailIf(demandsTls(after), 'login', 'the servers demand a certificate, which their running clients lack'),
    ...detailIf(
      !isAlone,
      'members',
      'servers with and without a certificate refuse each other: the rollout stops at its first pod',
    ),
    ...detailIf(
      ownEngineOf(after) === 'nats',
      'clients',
      'those for Node then use TLS, and need the CA: connect gives it to each that has no NODE_EXTRA_CA_CERTS',
    ),
    keep,
    steps,
  ]);
}

/** Whether the rollout of a workload stops all its old pods before a new one is ready. */
function stopsFirst({ kind, raw }: WrittenObject): boolean {
  if (kind === 'StatefulSet') return (typed(raw, kind).spec?.replicas ?? 1) === 1;
  if (kind !== 'Deployment') return kind === 'DaemonSet';
  const { replicas = 1, strategy } = typed(raw, kind).spec ?? {};
  const unavailable = strategy?.rollingUpdate?.maxUnavailable ?? 0;
  return replicas > 0 && (strategy?.type === 'Recreate' || unavailable === '100%' || Number(unavailable) >= replicas);
}

const LATER = detail(
  'instead',
  'write tls: false in the options of that connect, and remove it when all servers are new',
);

function byRollout(change: Edit): Consequence {
  const { after, name } = change;
  const { before: running } = change.surroundings.live;
  const waiting = clientsOf(change).filter((each) => mountsAuthority(each, name));
  const stopped = waiting.filter((each) => stopsFirst(each) && running.find(each.kind, each.namespace, each.name));
  const namesOf = (workloads: readonly WrittenObject[]): string => listed(workloads.map(kindAndName));
  if (stopped.length > 0) {
    return breaks('certificates', [
      detail('clients', `${namesOf(stopped)} would stop first, and then wait until all servers have a certificate`),
      LATER,
    ]);
  }
  const { type, rollingUpdate } = after.manifest.object.spec.updateStrategy ?? {};
  if (waiting.length > 0 && (type === 'OnDelete' || (rollingUpdate?.partition ?? 0) > 0)) {
    return breaks('certificates', [
      detail('clients', `new pods of ${namesOf(waiting)} would wait until you have replaced each server`),
      LATER,
    ]);
  }
  const hasPlainPeers = after.replicas > 1 && (ownEngineOf(after) === 'rabbitmq' || hasGalera(after));
  const example = ownEngineOf(after) === 'mongodb' ? ', such as those for Java and .NET,' : '';
  const details = [
    detail('clients', 'the servers offer TLS with a CA of their own, and still accept logins without it'),
    ...detailIf(waiting.length > 0, 'then', `new pods of ${namesOf(waiting)} wait for all servers, and verify them`),
    ...detailIf(
      waiting.length > 0,
      'caution',
      `a driver that cannot read the CA${example} needs tls: false in connect`,
    ),
    ...detailIf(
      hasPlainPeers,
      'members',
      'they use the certificate with each other once all their pods have stopped at once',
    ),
  ];
  return { rule: 'certificates', headline: 'CHANGES', fails: false, details };
}

const hasGalera = ({ manifest }: Subject): boolean =>
  podSpec(manifest.raw).containers[0].args?.includes('wsrep_on=ON') ?? false;

export const issuedCertificate = ruleFor(['updated'], (change) => {
  if (!getsIssuedCertificate(change) || switchesKafkaPasswords(change)) return undefined;
  const { issuance = [] } = databaseOf(change.after) ?? {};
  if (issuance.includes('full-stop')) return afterFullStop(change);
  if (issuance.includes('optional')) return change.before.replicas === 0 ? undefined : byRollout(change);
  return splitsServers(change);
});
