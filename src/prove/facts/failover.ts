/** Who lets another member take the writes. */
import { against, assumed, type Finder, type Finding, lostPlace, type Question, read, unknown } from './fact';
import { declaring, replicationOf } from './replication';
import { READY_ORDINAL_0, READY_PREDECESSOR } from '../../cluster/problem';
import { typed } from '../../manifest/api/typed';
import { nearby, ofKind } from '../../manifest/nearby';
import { fewestPods } from '../../subject/fullest';
import { outcomeAfter } from '../losses';
import { patroniSettings } from '../rules/given-parameters';

const [roles, bindings] = ['Role', 'RoleBinding'].map((kind) => ofKind(`rbac.authorization.k8s.io/v1 ${kind}`));

/** Patroni keeps its lock in a ConfigMap, and labels the pod of the primary. `diagnose` sees whether that works. */
function patroniRights({ subject, manifests }: Question): Finding[] {
  if (patroniSettings(subject) === undefined || subject.running) return [];
  const near = nearby(manifests, subject.namespace);
  const account = subject.manifest.object.spec.template.spec.serviceAccountName;
  const bound = bindings(near).filter(({ raw }) =>
    typed(raw, 'RoleBinding').subjects?.some(({ kind, name }) => kind === 'ServiceAccount' && name === account),
  );
  const granted = roles(near).filter(({ name }) =>
    bound.some(({ raw }) => typed(raw, 'RoleBinding').roleRef?.name === name),
  );
  const rules = granted.flatMap(({ raw }) => typed(raw, 'Role').rules ?? []);
  const mayPatch = (resource: string): boolean =>
    rules.some(({ resources = [], verbs = [] }) => resources.includes(resource) && verbs.includes('patch'));
  return mayPatch('configmaps') && mayPatch('pods')
    ? [read('Patroni may take its lock and label the primary', [...bound, ...granted])]
    : [assumed('the service account of the servers may patch their ConfigMaps and pods')];
}

export const failover: Finder = (question) => {
  const { stated, subject, manifests } = question;
  const { name, start, readiness, manifest } = subject;
  const sources = [manifest];
  const replication = replicationOf(subject, manifests);
  if (replication === undefined) {
    if (readiness.model !== READY_ORDINAL_0 && readiness.model !== READY_PREDECESSOR)
      return [
        unknown('nothing shows that the members replicate their writes and fail over', declaring(subject), sources),
      ];
    const why = `the other pods depend on ${name}-${start}, whose ${lostPlace(stated)} can be lost`;
    return [against(why, declaring(subject), sources)];
  }
  const { source, form, replicator } = replication;
  const electors = subject.quorum === undefined ? replicator?.electors : undefined;
  const { needsAll, noFailover, failsOverFrom = Infinity } = form;
  if (needsAll)
    return [against(`writes are refused while a server is down, because ${needsAll.why}`, needsAll.better, sources)];
  if (noFailover) return [against(`no other server takes over, because ${noFailover.why}`, noFailover.better, sources)];
  const outcome = outcomeAfter(stated.outage!, subject, manifests);
  if (outcome?.writes === 'kept' && outcome.acts === 'you')
    return [against(`the database is not whole until you ${outcome.recovery}`, outcome.better, sources)];
  if (form.failsOverFrom === undefined)
    return [against('one server takes all writes, and nothing in these pods promotes a replica', undefined, sources)];
  if (fewestPods(subject) < failsOverFrom)
    return [against(`a failover needs ${failsOverFrom} members`, `write replicas: ${failsOverFrom}`, sources)];
  if (source === 'annotation')
    return [assumed('the other members take over by themselves, as the annotation declares')];
  return [
    read('the other servers choose a new leader by themselves', sources),
    ...(electors ? [assumed(`the outage spares ${electors}`)] : []),
    ...(source === 'library' ? patroniRights(question) : []),
  ];
};
