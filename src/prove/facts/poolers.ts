/** A pod of each pooler has to stay too: Kubernetes replaces the pods of a lost node only after five minutes. */
import { against, type Finding, lostPlace, type Question, read, unknown } from './fact';
import { afterLossNow } from './running';
import { configMapsOf } from './settings';
import { assumedNodes, unknownRules } from './usable-places';
import { limitOf } from '../../environment/outages/limit';
import { allStrings } from '../../manifest/json';
import { nearby } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { scalingOf } from '../../manifest/scaling';
import { declaredReplicas } from '../../manifest/workloads';
import type { Subject } from '../../subject';
import { isDatabase } from '../../subject/database';
import { groundOfHelper } from '../../subject/grounds';
import { configNamed } from '../../subject/names/configs';
import { databaseName, helperTemplates, type PodTemplate, podTemplates } from '../../subject/pod-groups';
import { servicesSelecting } from '../../subject/surroundings';

/** The fewest and the most pods of a workload, whoever sets its replicas. */
export function rangeOf(workload: WrittenObject, manifests: Manifests): { fewest: number; most: number } {
  const [scaling, written] = [scalingOf(workload, manifests), declaredReplicas(workload.raw)];
  if (scaling === undefined) return { fewest: written ?? 1, most: written ?? 1 };
  return {
    fewest: scaling.toZero ? 0 : Math.min(scaling.minReplicas, written ?? Infinity),
    most: Math.max(scaling.maxReplicas, written ?? 0),
  };
}

const PROXY_IMAGE = /pgbouncer|pgpool|pgcat|pgdog|odyssey|proxysql|maxscale|mysql-router|haproxy|twemproxy/;

/** The proxies of others, each with the words of its variables and files. */
const proxiesIn = perObject((near: Manifests) =>
  podTemplates(near)
    .filter((each) => ['Deployment', 'StatefulSet'].includes(each.written.kind) && databaseName(each) === '')
    .filter(({ rawSpec }) => PROXY_IMAGE.test(rawSpec.containers[0]?.image ?? ''))
    .map((template) => {
      const { rawSpec, written } = template;
      const files = configMapsOf(rawSpec, rawSpec.containers).map(
        (name) => configNamed(near, written.namespace, 'ConfigMap', name)?.raw.data,
      );
      const settings = rawSpec.containers.map(({ env = [], args = [] }) => [...env.map(({ value }) => value), ...args]);
      return {
        template,
        words: new Set(
          allStrings([files, settings])
            .join(' ')
            .split(/[^\w-]/),
        ),
      };
    }),
);

export function poolersOf(subject: Subject, manifests: Manifests): PodTemplate[] {
  const services = servicesSelecting(subject.manifest, manifests).map(({ name }) => name);
  const hosts = [...services, ...(isDatabase(subject) ? [`${subject.name}-read-write`] : [])];
  return [
    ...helperTemplates(subject, manifests).filter(({ role }) => role === 'pooler'),
    ...proxiesIn(nearby(manifests, subject.namespace))
      .filter(({ template, words }) => template.written.name !== subject.name && hosts.some((host) => words.has(host)))
      .map(({ template }) => template),
  ];
}

function staysBeside({ stated, subject, manifests }: Question, pooler: PodTemplate): Finding[] {
  const place = lostPlace(stated);
  const { title, written, labels, rawSpec } = pooler;
  const { fewest, most } = rangeOf(written, manifests);
  if (subject.running) {
    const size = { name: written.name, start: 0, replicas: declaredReplicas(written.raw) ?? fewest };
    const { figures: _, ...now } = afterLossNow({ pods: 1 }, place, subject.running.podsWith(labels), size);
    return [{ ...now, text: `the application connects through ${title}: ${now.text}` }];
  }
  const scaling = scalingOf(written, manifests);
  const sources = [written, ...(scaling ? [scaling.object] : [])];
  // A scale-down of a Deployment does not look at zones, so the fullest place counts as it is with the most pods.
  const ground = groundOfHelper(pooler, Math.max(1, most), subject, manifests);
  const limit = [false, true].map((mayAssume) => limitOf(ground, place, mayAssume)).find((each) => each.most < fewest);
  if (limit === undefined) {
    const advice =
      databaseName(pooler) === '' || scaling
        ? `keep more pods of ${title} than one ${place} can have, and require them to run in different ${place}s`
        : 'give the pooler at least 2 replicas, and no more than the servers. It then follows their required rules';
    return [
      against(`one ${place} can have all pods of ${title}, through which the application connects`, advice, sources),
    ];
  }
  const doubt = unknownRules(rawSpec, ground, place);
  return doubt ? [doubt] : [read(`a pod of ${title} stays`, sources), ...assumedNodes(rawSpec, ground, limit)];
}

export function poolerFindings(question: Question): Finding[] {
  const { subject, manifests } = question;
  const poolers = poolersOf(subject, manifests);
  const service = isDatabase(subject)
    ? subject.services.find(({ name }) => name === `${subject.name}-pooler`)
    : undefined;
  if (service !== undefined && poolers.length === 0)
    return [
      unknown(
        `the pods behind Service ${service.name} are not among the files`,
        'give the checker the Deployment of the pooler too',
        [service],
      ),
    ];
  return poolers.flatMap((pooler) => staysBeside(question, pooler));
}
