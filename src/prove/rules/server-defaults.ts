/** Defaults of servers that do not work in a pod. The engines of `StatefulDatabase` override them, unless a program undoes that. */
import { inProse, plural } from '../../base/format';
import { engineOf } from '../../images';
import { probeCommands } from '../../images/container';
import type { Engine } from '../../images/engine';
import { holds } from '../../images/fact';
import { settingOf } from '../../images/settings';
import { unique } from '../../manifest/grouped';
import { nearby } from '../../manifest/nearby';
import { kindAndName, type Manifests } from '../../manifest/objects';
import { declaredReplicas } from '../../manifest/workloads';
import { isJob, podTemplates } from '../../subject/pod-groups';
import type { Pods } from '../../subject/pods';
import { isPrepared } from './data-mounts';
import { podText } from './pod-text';
import { type Finding, found, securityOf, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { type Server, serversOf } from './servers';
import { ownEngineOf } from '../../subject/database';
import { movedPort, sharedId } from './own-settings';

const id = 'hygiene/server-defaults';

export const serverDefaults = workloadRule({
  id,
  title: 'the server has the settings without which it does not serve in these pods',
  aboutStart: true,
  failsIfNew: true,
  check: (workload, manifests) =>
    serversOf(workload, manifests).flatMap((server) => {
      if (server.container.name === ownEngineOf(workload)) {
        const own = [
          ...movedPort(workload, server),
          ...sharedId(workload, server),
          ...tooManyCopies(workload, server, manifests),
        ];
        return own.map((finding) => found(id, workload, server.path, finding));
      }
      // A script, or a file that is not given, may have any setting.
      if (!server.settings.isWhole || isPrepared(workload, server.container, 'any')) return [];
      const findings =
        server.start === 'script'
          ? forbiddenBehindScript(workload, server)
          : [
              ...unmetPreconditions(workload, server),
              ...tooManyCopies(workload, server, manifests),
              ...forbiddenWords(workload, server),
            ];
      if (findings.length === 0 || !podText(workload, manifests).isWhole) return [];
      return findings.map((finding) => found(id, workload, server.path, finding));
    }),
});

function unmetPreconditions(workload: Pods, { container, engine, facts, settings, start }: Server): Finding[] {
  if (facts === undefined) return [];
  const isRoot = facts.startsAsRoot && !securityOf(workload, container).runAsUser && !workload.cluster.isOpenShift;
  return (engine.preconditions ?? [])
    .filter((row) => holds(row, settings.everything) && !(row.isSetByEntryPoint && start === 'entry point'))
    .filter(({ isOnlyForRoot }) => isRoot || !isOnlyForRoot)
    .map(({ effect, why, instead }) => ({
      severity: 'warning',
      message: `${engine.name} in ${workloadTitle(workload)} ${effect}`,
      reason: why,
      advice: instead,
    }));
}

/** Other workloads of the same server may be further members of its cluster. */
const hasOtherMembers = ({ manifest, namespace }: Pods, engine: Engine, manifests: Manifests): boolean =>
  podTemplates(nearby(manifests, namespace)).some(
    (template) =>
      template.title !== kindAndName(manifest) &&
      !isJob(template) &&
      template.rawSpec.containers.some((container) => engineOf(container) === engine),
  );

function tooManyCopies(workload: Pods, { engine, settings }: Server, manifests: Manifests): Finding[] {
  const replicas = declaredReplicas(workload.manifest.raw) ?? 1;
  if (engine.copies === undefined || replicas === 0 || hasOtherMembers(workload, engine, manifests)) return [];
  return engine.copies.flatMap(({ settings: names, unset, why }): Finding | [] => {
    const setting = settingOf(settings, names);
    const byDefault = unset !== undefined && holds(unset, settings.everything) ? unset.value : undefined;
    const copies = Number(setting === undefined ? byDefault : setting.value);
    if (!(copies > replicas)) return [];
    const [property, variable] = names;
    return {
      severity: 'warning',
      message:
        `${property} is ${copies}${setting === undefined ? ' by default' : ''},` +
        ` and ${workloadTitle(workload)} has ${plural(replicas, 'pod')}`,
      reason: why,
      advice:
        setting === undefined
          ? `write env: [{name: ${variable}, value: "${replicas}"}]`
          : `set ${setting.name} to ${replicas}`,
    };
  });
}

/** The entry points of the images that have such a list. */
const ENTRY_POINT =
  /\/(?:docker-entrypoint\.sh|etc\/confluent\/docker\/run|opt\/bitnami\/scripts\/\w+\/entrypoint\.sh)\b/;

/** A script that ends in the entry point, and edits no configuration, leaves the list as it is. */
function forbiddenBehindScript(workload: Pods, server: Server): Finding[] {
  const { text } = server.settings;
  if (server.facts === undefined || !ENTRY_POINT.test(text) || /whitelist|\.cfg\b|\.properties\b/i.test(text))
    return [];
  return forbiddenWords(workload, server).map((finding) => ({ ...finding, severity: 'warning' }));
}

function forbiddenWords(workload: Pods, { container, engine, settings }: Server): Finding[] {
  const fact = engine.allowedCommands;
  if (fact === undefined) return [];
  const byDefault = fact.unset.find(({ image }) => image.test(container.image ?? ''))?.value;
  const list = fact.list.exec(settings.everything)?.[1] ?? byDefault;
  // `?` stands for a value that the files do not show.
  if (list === undefined || /[*?$]/.test(list)) return [];
  const allowed = unique([fact.always, ...list.split(/\W+/)]).filter((word) => word !== '');
  for (const { field, line } of probeCommands(container)) {
    const word = fact.askedBy.exec(line)?.[1];
    if (word === undefined || allowed.includes(word)) continue;
    return [
      {
        severity: 'error',
        message:
          `the ${field} of ${workloadTitle(workload)} asks ${word},` +
          ` which is not in the whitelist of ${engine.name}`,
        reason: `the server answers only ${inProse(allowed)}, so the probe never succeeds`,
        advice: `add ${word} to ${fact.setting}`,
      },
    ];
  }
  return [];
}
