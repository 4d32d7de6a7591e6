/** The Services and clients whose connections the change of a unit can affect. No others are parsed or rendered. */
import { CLIENT_KINDS, clusterNetwork } from './clients';
import { engineOf } from '../../images';
import type { WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { isKind } from '../../manifest/registered';
import { serviceSelects } from '../../manifest/selector';
import { isWorkload, podLabels, podSpec, WORKLOAD_KINDS } from '../../manifest/workloads';
import { serviceSpec } from '../../prove/rules/routes';
import { type Applied, latestOf } from '../apply/applied';
import { findResult } from '../apply/neighbours';
import { differencesOf } from '../changes/differences';
import { readsChangedConfig } from '../changes/pod-change';
import type { Surroundings } from '../changes/surroundings';

const PORTS_AND_LABELS = /^spec\.template\.(?:metadata\.labels|spec\.containers\.[^.]+(?:\.ports|$))/;
const SETTINGS = /\.(?:command|args|env|envFrom|volumes|volumeMounts)\b|ontainers(?:\.[^.]+)?$/;

/** Also true if the object is created or removed. */
function changes({ before, after, outcome }: Applied, fields: RegExp): boolean {
  if (outcome === 'unchanged' || outcome === 'refused') return false;
  if (before === undefined || after === undefined) return true;
  return differencesOf(before.raw, after.raw).some((each) => fields.test(each.path.join('.')));
}

export interface Touched {
  readonly services: readonly WrittenObject[];
  readonly clients: readonly WrittenObject[];
}

export const touchedBy = perObject((surroundings: Surroundings): Touched => {
  const [before, after] = [clusterNetwork('before', surroundings), clusterNetwork('after', surroundings)];
  const services: WrittenObject[] = [];
  const clients: WrittenObject[] = [];
  for (const applied of surroundings.results) {
    const object = latestOf(applied);
    const { kind, namespace } = object;
    if (isWorkload(object)) {
      const isRewired = changes(applied, PORTS_AND_LABELS);
      if (!isRewired && !changes(applied, SETTINGS) && !readsChangedConfig(object, surroundings)) continue;
      clients.push(object);
      if (applied.before === undefined) continue;
      if (!isRewired && !podSpec(object.raw).containers.some((each) => engineOf(each)?.listens)) continue;
      const labels = podLabels(applied.before.raw);
      const near = before.mentioning(['Service'], namespace, object.name);
      services.push(...near.filter((service) => serviceSelects(serviceSpec(service).selector, labels)));
    } else if (isKind(object, 'Service') && changes(applied, /^spec/)) {
      services.push(object);
    } else if (kind === 'NetworkPolicy' && changes(applied, /^spec/)) {
      services.push(...before.mentioning(['Service'], namespace, ''));
      clients.push(...after.mentioning(WORKLOAD_KINDS, namespace, ''));
    } else if (isKind(object, 'ConfigMap') && applied.outcome === 'configured') {
      const readers = after.mentioning(WORKLOAD_KINDS, namespace, object.name);
      clients.push(...readers.filter((reader) => !surroundings.live.isPlanned(reader)));
    } else if (CLIENT_KINDS.includes(kind) && changes(applied, /^spec/)) {
      clients.push(object);
    }
  }
  // The unit that a Service moves to judges it, with the pods that it finds there.
  const isMoved = ({ kind, namespace, name }: WrittenObject): boolean => {
    const present = after.find(kind, namespace, name);
    const isLeft = findResult(surroundings.results, kind, namespace, name)?.outcome === 'left';
    return isLeft && present !== undefined && !surroundings.live.isInUnit(present);
  };
  return { services: services.filter((service) => !isMoved(service)), clients };
});
