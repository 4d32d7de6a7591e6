/** The Services and poolers through which clients reach the member that takes over. */
import { assumed, type Finder, type Finding, type Question, read, unknown } from './fact';
import { poolerFindings } from './poolers';
import { replicationOf } from './replication';
import { unique } from '../../manifest/grouped';
import { nearby } from '../../manifest/nearby';
import { kindAndName, type ManifestObject, type Manifests, type Service } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { serviceSelects } from '../../manifest/selector';
import { podSpec } from '../../manifest/workloads';
import { podName, type Subject } from '../../subject';
import { ownEngineOf } from '../../subject/database';
import { databaseName, isJob, podTemplates, serverPods } from '../../subject/pod-groups';
import { isHeadless, POD_INDEX_LABEL, POD_NAME_LABEL } from '../../subject/surroundings';
import { patroniSettings } from '../rules/given-parameters';

const ROLE_LABEL = 'cdk8s-stateful/role';

const selectorOf = ({ object }: ManifestObject<Service>) => object.spec.selector ?? {};

/** A Service for each pod is a way to name the members. A Service for only some pods is a way around a failover. */
function pinnedServices(subject: Subject): Finding[] {
  const { services, replicas, start } = subject;
  const pinned = services.filter((each) => [POD_NAME_LABEL, POD_INDEX_LABEL].some((key) => key in selectorOf(each)));
  if (pinned.length === 0) return [];
  const pods = Array.from({ length: replicas }, (_, slot) => {
    const name = podName(subject, slot);
    const labels = { ...serverPods(subject).labels, [POD_NAME_LABEL]: name, [POD_INDEX_LABEL]: `${start + slot}` };
    return { name, service: pinned.find((each) => serviceSelects(selectorOf(each), labels)) };
  });
  const first = pods.find(({ service }) => service !== undefined);
  if (first === undefined || pods.every(({ service }) => service !== undefined)) return [];
  const why = `Service ${first.service!.name} leads only to ${first.name}, so its clients reach no other member`;
  return [unknown(why, 'let that Service select all pods, or the role of the leader', [first.service!])];
}

/** The hosts such as `db-0.db` in the variables of lasting workloads, by the name of their StatefulSet. */
const namedPods = perObject((near: Manifests) =>
  Map.groupBy(
    podTemplates(near)
      .filter((template) => !isJob(template) && databaseName(template) === '')
      .flatMap(({ written }) => {
        const values = podSpec(written.raw).containers.flatMap(({ env = [] }) => env.map(({ value = '' }) => value));
        const hosts = values.flatMap((value) => value.split(/[^\w.-]/)).filter((host) => host.includes('.'));
        const pods = unique(hosts.map((host) => host.split('.')[0])).filter((pod) => /-\d{1,9}$/.test(pod));
        return [...Map.groupBy(pods, (pod) => pod.slice(0, pod.lastIndexOf('-')))].map(([set, own]) => ({
          set,
          own,
          written,
        }));
      }),
    ({ set }) => set,
  ),
);

const pinnedClients = ({ subject, manifests }: Question): Finding[] =>
  (namedPods(nearby(manifests, subject.namespace)).get(subject.name) ?? [])
    .filter(({ own, written }) => own.length === 1 && (written.kind !== 'StatefulSet' || written.name !== subject.name))
    .map(({ own: [pod], written }) =>
      unknown(`${kindAndName(written)} names only ${pod}, which can be lost`, 'give it a Service, or all members', [
        written,
      ]),
    );

/** The Service that `connect` gives to writers. */
function ownService(subject: Subject): Finding {
  const engine = ownEngineOf(subject)!;
  const suffix = ['mysql', 'postgresql', 'redis', 'valkey'].includes(engine) ? '-read-write' : '-client';
  const hasRole = patroniSettings(subject) !== undefined;
  const labels = { ...serverPods(subject).labels, ...(hasRole && { [ROLE_LABEL]: 'primary' }) };
  const service = subject.services.find(
    (each) =>
      (engine === 'mongodb' ? isHeadless(each) : each.name.includes(suffix)) &&
      serviceSelects(selectorOf(each), labels) &&
      hasRole === ROLE_LABEL in selectorOf(each),
  );
  return service
    ? read(`Service ${service.name} follows a failover`, [service])
    : unknown(
        'no Service among the files leads writers to the server that takes over',
        'keep the Services of the database as it writes them',
      );
}

export const clients: Finder = (question) => {
  const { subject, manifests } = question;
  const isOwn = replicationOf(subject, manifests)?.source === 'library';
  return [
    isOwn ? ownService(subject) : assumed('clients find the member that takes over'),
    ...pinnedServices(subject),
    ...pinnedClients(question),
    ...poolerFindings(question),
  ];
};
