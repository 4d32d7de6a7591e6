/** Parameters of PostgreSQL that `patronictl edit-config` has stored beside the manifests. */
import { broken, type Check, type Promiser } from './check';
import { kubectl } from '../../advice/kubectl';
import type { Container } from '../../manifest/api/types';
import { deepMerge, type JsonObject, objectOrEmpty } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { yamlValue } from '../../manifest/yaml';
import { hasPatroni, storedParameters } from '../live/patroni';
import { isReady } from '../live/pod';

/** The StatefulSet as if its program had these parameters. Those that it really has win, as they do in Patroni. */
function withParameters(set: Promiser, parameters: JsonObject): Promiser {
  const { manifest } = set.subject;
  const { spec } = manifest.object;
  const merged = (settings = ''): string =>
    JSON.stringify(deepMerge({ postgresql: { parameters } }, objectOrEmpty(yamlValue(settings))));
  const initContainers = spec.template.spec.initContainers?.map((container): Container => ({
    ...container,
    env: container.env?.map((each) => (each.name === 'SETTINGS' ? { ...each, value: merged(each.value) } : each)),
  }));
  const template = { ...spec.template, spec: { ...spec.template.spec, initContainers } };
  const object = { ...manifest.object, spec: { ...spec, template } };
  return { ...set, subject: { ...set.subject, manifest: { ...manifest, object } } };
}

/**
 * Takes the tick from a promise that a stored parameter breaks.
 *
 * @param declared the verdict without those parameters
 */
export function afterPatroniEdits(set: Promiser, declared: Check, check: (edited: Promiser) => Check): Check {
  const { live, workload } = set;
  if (declared.verdict === 'broken' || !hasPatroni(workload)) return declared;
  const edits = Object.entries(storedParameters(live, workload))
    // The names go into a command.
    .filter(([name]) => /^\w+$/.test(name))
    .map(([name, value]) => ({ name, ...check(withParameters(set, { [name]: value })) }));
  const harmful = edits.filter(({ verdict }) => verdict === 'broken');
  if (harmful.length === 0) return edits.find(({ verdict }) => verdict === 'unknown') ?? declared;
  const pod = objectName(workload.pods.find(isReady) ?? workload.pods[0]);
  const removals = harmful.map(({ name }) => `--pg ${name}=null`).join(' ');
  return broken(`with the parameters of patronictl edit-config, ${harmful[0].why}`, [
    {
      commands: [
        `${kubectl(workload, ['exec', pod, '-c', 'postgresql'])} -- patronictl edit-config --force ${removals}`,
      ],
      cost: 'the servers return to the parameters of the program',
    },
  ]);
}
