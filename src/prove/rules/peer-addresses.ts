/** Members that store the IP addresses of each other's pods. A pod that is replaced gets another address. */
import { podText } from './pod-text';
import { maxReplicas, type Path, podOf, runningContainers } from './pods';
import { settingsIn } from './data-mounts';
import { serversOf } from './servers';
import { engineOf } from '../../images';
import type { Engine } from '../../images/engine';
import { holds } from '../../images/fact';
import { settingOf } from '../../images/settings';
import type { Container } from '../../manifest/api/types';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { isDatabase } from '../../subject/database';
import { wholly } from '../../base/patterns';
import { linear } from '../../manifest/linear';

/** In any program, Raft stores the advertised address of each voter. An address to listen on is not stored. */
const RAFT_ADDRESS = linear(/\w*raft[._-]?adv[\w.-]*|\w*adv\w*[._-]raft[\w.-]*/i);

const isPodAddress = (fieldPath = ''): boolean => /^status\.podIPs?$/.test(fieldPath);

/** Matches the ways to write the pod's address in this container. */
function ownAddress({ env = [] }: Container): string {
  const variables = env.filter(({ valueFrom }) => isPodAddress(valueFrom?.fieldRef?.fieldPath)).map(({ name }) => name);
  return ['hostname -[iI]', ...variables.map((name) => `\\$[({]?${name.replace(/\W/g, '.')}\\b`)].join('|');
}

/** The first setting with such a name whose value has the pod's address. */
function settingWithAddress(names: RegExp, container: Container, text: string): string | undefined {
  const isNamed = wholly(names);
  const direct = container.env?.find(
    ({ name, valueFrom }) => isNamed.test(name) && isPodAddress(valueFrom?.fieldRef?.fieldPath),
  );
  const written = linear(
    new RegExp(`\\b(${names.source})(?: ?= ?| )\\S{0,100}?(?:${ownAddress(container)})`, names.flags),
  );
  return direct?.name ?? written.exec(text)?.[1];
}

const hasStoredPeers = (subject: Subject, manifests: Manifests): boolean =>
  maxReplicas(subject, manifests) > 1 && !isDatabase(subject) && podOf(subject).hostNetwork !== true;

/** The setting by which a member gives its pod's address to the others. Without a PVC, no member stores it. */
export function advertisedPodAddress(
  subject: Subject,
  manifests: Manifests,
): { readonly setting: string; readonly path: Path } | undefined {
  if (subject.claims.length === 0 || !hasStoredPeers(subject, manifests)) return undefined;
  for (const { container, path } of runningContainers(subject)) {
    const { everything } = settingsIn(subject, manifests, container);
    const fact = engineOf(container)?.peerAddress;
    if (fact ? !holds(fact, everything) : !/raft/i.test(everything)) continue;
    const setting = settingWithAddress(fact?.settings ?? RAFT_ADDRESS, container, everything);
    if (setting !== undefined) return { setting, path };
  }
  return undefined;
}

/** The fact of a server that stores addresses by itself, if nothing in the pods repairs them after a full stop. */
export function storedAddresses(subject: Subject, manifests: Manifests): Engine['storesAddresses'] {
  if (!hasStoredPeers(subject, manifests)) return undefined;
  for (const { engine, settings, container } of serversOf(subject, manifests)) {
    const { mode } = engine;
    const fact = (mode?.option.test(settings.everything.replace(/["'=]/g, ' ')) ? mode.engine : engine).storesAddresses;
    if (fact === undefined || fact.unless.test(podText(subject, manifests).text)) continue;
    const announces = settingOf(settings, ['cluster-announce-ip']) !== undefined;
    // Any other address, such as a Service for each pod has, outlives the pod.
    if (!announces || settingWithAddress(/cluster-announce-ip/, container, settings.everything)) return fact;
  }
  return undefined;
}
