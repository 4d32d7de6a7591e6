import { writePolicies } from './database-advice';
import { flow } from './flow';
import { metadataYaml, podLabels } from './pods';
import type { StaticRule } from './rule';
import { READY_NEVER, READY_SELF } from '../../cluster/problem';
import type { Subject } from '../../subject';
import { serverPods } from '../../subject/pod-groups';
import { blockBetween, blockToDns } from '../../subject/traffic';
import { isDatabase } from '../../subject/database';

const id = 'hygiene/network-policy';

/** The ports of the governing Service, and those that the containers name. */
function portsOf({
  services,
  manifest: {
    object: { spec },
  },
}: Subject): (number | string)[] {
  const service = services.find(({ name }) => name === spec.serviceName);
  const ofContainers = spec.template.spec.containers.flatMap(({ ports = [] }) => ports);
  return [
    ...new Set([
      ...(service?.object.spec.ports ?? []).map(({ port, targetPort }) => targetPort ?? port),
      ...ofContainers.flatMap(({ name, containerPort }) =>
        name === undefined ? [containerPort] : [containerPort, name],
      ),
    ]),
  ];
}

/** Whether the members talk to each other, according to their image, their probes and the names that they use. */
export const needsPeers = ({ replicas, quorum, readiness: { model }, names: { usesPeers } }: Subject): boolean =>
  replicas > 1 && (quorum !== undefined || usesPeers || ![READY_SELF, READY_NEVER].includes(model));

/** A policy that lets members talk to each other, and look each other up. */
function forMembers(subject: Subject): string {
  const podSelector = { matchLabels: subject.manifest.object.spec.selector.matchLabels ?? podLabels(subject) };
  const ports = portsOf(subject)
    .filter((port) => typeof port === 'number')
    .map((port) => ({ port }));
  const dns = {
    ports: [
      { port: 53, protocol: 'UDP' },
      { port: 53, protocol: 'TCP' },
    ],
  };
  const between = (peers: string) => ({ [peers]: [{ podSelector }], ...(ports.length === 0 ? {} : { ports }) });
  const spec = {
    podSelector,
    policyTypes: ['Ingress', 'Egress'],
    ingress: [between('from')],
    egress: [between('to'), dns],
  };
  return (
    '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata:' +
    ` ${metadataYaml(subject, `${subject.name}-members`)}, spec: ${flow(spec)}}`
  );
}

export const networkPolicy: StaticRule = {
  id,
  title: 'the network policies allow traffic between the members',
  check: (subject, manifests) => {
    if (!needsPeers(subject)) return [];
    const servers = serverPods(subject);
    const betweenMembers = blockBetween(servers, servers, portsOf(subject), manifests);
    const hasPeers = betweenMembers === undefined;
    const block = betweenMembers ?? blockToDns(servers, manifests);
    if (block === undefined) return [];
    const [policy] = block.policies;
    return [
      {
        rule: id,
        severity: 'error',
        message:
          `the members of StatefulSet ${subject.name} cannot ` +
          `${hasPeers ? 'look each other up' : 'talk to each other'}:` +
          ` the NetworkPolicy ${policy.name} selects them,` +
          ` and nothing allows ${hasPeers ? 'DNS over UDP' : 'traffic between them'}`,
        reason: 'once a policy selects a pod, only traffic that some policy lists gets through, on both ends',
        advice: isDatabase(subject)
          ? writePolicies(block)
          : `add ${forMembers(subject)}; clients need a policy of their own`,
        where: policy.at('spec'),
      },
    ];
  },
};
