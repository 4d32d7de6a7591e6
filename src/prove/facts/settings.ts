/** Whether all settings of the server can be read. What harmful values do is a part of the other facts. */
import { against, assumed, type Finder, type Finding, type Question, read, unknown } from './fact';
import { declarationOf, DECLARATIONS, declaring, replicationOf } from './replication';
import { FAILOVER_ANNOTATION } from '../../manifest/annotations';
import type { Container, PodSpec } from '../../manifest/api/types';
import { unique } from '../../manifest/grouped';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { ownEngineOf } from '../../subject/database';
import { isPatched } from '../../subject/database/patched';
import { configNamed } from '../../subject/names/configs';
import { settingsIn } from '../rules/data-mounts';

/** The ConfigMaps without which some containers of a pod do not start. */
export function configMapsOf({ volumes = [] }: PodSpec, containers: readonly Container[]): string[] {
  const mounted = containers.flatMap(({ volumeMounts = [] }) => volumeMounts.map(({ name }) => name));
  const references = [
    ...volumes
      .filter(({ name }) => mounted.includes(name))
      .flatMap(({ configMap, projected }) => [configMap, ...(projected?.sources ?? []).map((each) => each.configMap)]),
    ...containers.flatMap(({ envFrom = [] }) => envFrom.map(({ configMapRef }) => configMapRef)),
  ];
  // Each namespace gets the certificate of the API server.
  const names = references.flatMap((each) => (each?.name && !each.optional ? each.name : []));
  return unique(names).filter((name) => name !== 'kube-root-ca.crt');
}

export const missingAmong = (names: readonly string[], { namespace }: Subject, manifests: Manifests): string[] =>
  names.filter((name) => configNamed(manifests, namespace, 'ConfigMap', name) === undefined);

/** A patch can do anything. As long as the library's script starts the server, the settings that are read count. */
function ofPatches({ subject, manifests }: Question, server: Container): Finding[] {
  if (subject.running || !isPatched(subject.manifest, manifests)) return [];
  const { files } = settingsIn(subject, manifests, server);
  const runsOwn = (server.command ?? []).some((word) => files.has(word) || word === 'etcd');
  return runsOwn || declarationOf(subject) !== undefined
    ? [assumed('the patches of the pods leave replication and backups as the library sets them up')]
    : [unknown('a patch has replaced the command of the server', `remove the patch. Or, ${declaring(subject)}`)];
}

function ofSources(question: Question, server: Container, isOwn: boolean): Finding[] {
  const { subject, manifests } = question;
  const names = configMapsOf(subject.manifest.object.spec.template.spec, [server]);
  const missing = missingAmong(names, subject, manifests);
  const given = names.filter((name) => !missing.includes(name)).map((name) => `ConfigMap ${name}`);
  const hasSecrets = !settingsIn(subject, manifests, server).isWhole;
  return [
    read('the settings of the server were compared with the values that are known to harm it', [
      subject.manifest,
      ...given,
    ]),
    ...missing.map((name) =>
      isOwn || declarationOf(subject) === undefined
        ? unknown(
            `the server reads the ConfigMap ${name}, which is not among the files`,
            'give the checker that file too',
          )
        : assumed(`the ConfigMap ${name} has no harmful setting`),
    ),
    ...(hasSecrets && missing.length === 0 ? [assumed('the Secrets of envFrom have no harmful setting')] : []),
    ...(isOwn ? ofPatches(question, server) : []),
  ];
}

export const settings: Finder = (question) => {
  const { stated, subject, manifests } = question;
  const sources = [subject.manifest];
  const declared = declarationOf(subject);
  if (declared !== undefined && !DECLARATIONS.some((each) => each === declared))
    return [unknown(`the value of ${FAILOVER_ANNOTATION} is not known`, `write ${DECLARATIONS.join(' or ')}`, sources)];
  const { source, form, server } = replicationOf(subject, manifests) ?? {};
  const { containers } = subject.manifest.object.spec.template.spec;
  const own = containers.find(({ name }) => name === ownEngineOf(subject)) ?? containers[0];
  const container = source === 'library' ? own : server?.container;
  if (form === undefined || container === undefined) return [read('the server has no known settings', sources)];
  const { corrupts, unknown: harmful, openValues } = form;
  const damages = stated.id === 'stated/loses-at-most' && corrupts;
  return [
    ...(damages
      ? [
          against(
            `${corrupts.why}, so a power cut can damage data of any age, and backups copy the damage`,
            corrupts.better,
            sources,
          ),
        ]
      : []),
    ...(harmful ? [unknown(harmful.why, harmful.better!, sources)] : []),
    ...(openValues ?? []).map(({ name }) =>
      unknown(
        `the value of ${name} is filled in later, and some values lose writes`,
        'write the value itself',
        sources,
      ),
    ),
    ...ofSources(question, container, source === 'library'),
  ];
};
