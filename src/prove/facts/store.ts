/** Whether the backups, and what a restore needs, outlast the outage. */
import { assumed, type Finder, type Finding, type Question, read, unknown } from './fact';
import { outlivesNode } from './volumes';
import { allStrings } from '../../manifest/json';
import { annotationsOf } from '../../manifest/metadata';
import { nearby, NO_OBJECTS } from '../../manifest/nearby';
import { kindAndName, type Manifests, type WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { volumeOfNamedClaim } from '../../subject/data-volumes';
import { databaseOf } from '../../subject/database';
import { claimOfDumps, readBucketDumps, STORE_PREFIX, valueOf } from '../../subject/dumps';
import { helperPods } from '../../subject/pod-groups';
import { lastCopyAfter } from '../losses';
import { backupCronJob } from '../losses/last-copy';

/** Undefined for the default address of a cloud. */
function endpointOf({ subject, manifests }: Question): string | undefined {
  const place = databaseOf(subject)?.continuousBackups?.place;
  if (place !== undefined) return place.startsWith('http') ? place : undefined;
  const containers = backupCronJob(helperPods(subject, manifests))?.spec.containers ?? [];
  return containers.flatMap((container) => valueOf(container, `${STORE_PREFIX}ENDPOINT`) ?? [])[0];
}

/** `SERVICE.NAMESPACE` looks like a public domain. Public stores speak TLS on its usual port. */
function isService(host: string, isUsual: boolean, manifests: Manifests): boolean {
  const [service, namespace, ...domain] = host.split('.');
  if (namespace === undefined || [namespace, ...domain].includes('svc')) return true;
  if (domain.length > 0) return false;
  const isNamespace = namespace === service || /[\d-]|^default$/.test(namespace);
  return !isUsual || isNamespace || nearby(manifests, namespace) !== NO_OBJECTS;
}

const ROUTES = /^(?:Ingress|IngressRoute|(?:HTTP|TLS)?Route|HTTPProxy|VirtualService)$/;

/** The names and addresses that lead into the cluster. */
const entrances = perObject(({ others, services }: Manifests) => {
  const entrance = (object: WrittenObject, texts: readonly string[]) =>
    texts
      .flatMap((text) => text.toLowerCase().split(/[^\w.*-]/))
      .map((host): [string, WrittenObject] => [host, object]);
  return new Map([
    ...others.filter(({ kind }) => ROUTES.test(kind)).flatMap((route) => entrance(route, allStrings(route.raw.spec))),
    ...services
      .filter(({ object }) => object.spec.type !== 'ExternalName')
      .flatMap((each) => entrance(each, [...allStrings(each.raw.spec), ...Object.values(annotationsOf(each.raw))])),
  ]);
});

const OUTSIDE = 'keep the bucket outside of the cluster';

type Asked = Pick<Question, 'stated' | 'manifests'>;

function ofEndpoint({ stated, manifests }: Asked, endpoint: string): Finding {
  const [, scheme, written, port = '443'] = /^(?:(https?):\/\/)?([\w.-]+)(?::(\d+))?(?:\/|$)/.exec(endpoint) ?? [];
  if (written === undefined) return assumed('the address of the bucket leads out of the cluster');
  const host = written.toLowerCase().replace(/\.$/, '');
  const known = entrances(manifests);
  const route = host.includes('.') ? (known.get(host) ?? known.get(host.replace(/^[^.]+/, '*'))) : undefined;
  const isInside = route !== undefined || isService(host, scheme !== 'http' && port === '443', manifests);
  if (!isInside) return assumed(`${host} is outside of the cluster`);
  if (stated.outage === 'node') return assumed(`the store behind ${host} outlives each node`);
  return route
    ? unknown(
        `${kindAndName(route)} leads from the address of the bucket into the cluster, so the bucket may be lost too`,
        OUTSIDE,
        [route],
      )
    : unknown(
        'the address of the bucket looks like a Service of the cluster, so the bucket may be lost too',
        `${OUTSIDE}, under a name with three labels`,
      );
}

function ofBucket(question: Question): Finding[] {
  const { subject, manifests } = question;
  const { encryption } =
    databaseOf(subject)?.continuousBackups ?? readBucketDumps(helperPods(subject, manifests)) ?? {};
  return ofBucketAt(question, endpointOf(question), encryption);
}

/** @param encryption the Secret with the passphrase */
export function ofBucketAt(question: Asked, endpoint: string | undefined, encryption: string | undefined): Finding[] {
  const { stated } = question;
  const needsCopy = encryption !== undefined && stated.outage === 'cluster';
  return [
    assumed('the bucket can be reached'),
    ...(endpoint === undefined || stated.outage === 'volume' ? [] : [ofEndpoint(question, endpoint)]),
    ...(needsCopy ? [assumed(`the passphrase in the Secret ${encryption} has a copy outside of the cluster`)] : []),
  ];
}

export const store: Finder = (question) => {
  const { stated, subject, manifests } = question;
  const { copy } = lastCopyAfter(stated.outage!, subject, manifests);
  if (copy === undefined) return [read('no backup outlasts the outage', [subject.manifest])];
  if (copy.store === 'the bucket') return ofBucket(question);
  const cronJob = backupCronJob(helperPods(subject, manifests));
  const claim = cronJob && claimOfDumps(cronJob.spec);
  const advice = 'write backups: Backups.toBucket(bucket)';
  if (claim === undefined) return [unknown('no PVC is known to keep the backups', advice)];
  if (stated.outage === 'volume')
    return [read(`the backups are in the PVC ${claim}, apart from the data`, [cronJob!.written])];
  return [outlivesNode(volumeOfNamedClaim(claim, subject, manifests), advice)];
};
