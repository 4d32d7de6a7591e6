/** Names the parameters of a server that a merge changes. The judgement of its pods says whether it starts. */
import { checkParameters } from '../../../images/parameters';
import { isPublicValue, parametersOf } from '../../../images/parameters/table';
import { type GivenParameters, givenParameters } from '../../../prove/rules/given-parameters';
import { switchesCertificates } from '../../changes/own-database';
import type { Consequence, Detail } from '../../report';
import { detail, detailIf } from '../details';
import { serverRule } from '../rule';
import { changedProperties } from '../../changes/changed-properties';

const OF_CERTIFICATES = /ssl|^(hba_file|primary_conninfo|require_secure_transport|wsrep_provider_options)$/;

export const changedParameters = serverRule(['updated', 'unchanged'], (change): Consequence | undefined => {
  const changesBackups = (change.set ? changedProperties(change.set) : []).some(({ name }) => name === 'backups');
  // The rules about certificates and backups say more than the names of their settings do.
  const isReported = (name: string): boolean =>
    (switchesCertificates(change) && OF_CERTIFICATES.test(name)) || (changesBackups && name.startsWith('archive_'));
  const earlier = givenParameters(change.before, change.surroundings.before);
  const details = givenParameters(change.after, change.surroundings.after).flatMap((after) => {
    const before = earlier.find(({ container }) => container.name === after.container.name);
    return before === undefined ? [] : describeChange(before, after, isReported);
  });
  return details.length === 0 ? undefined : { rule: 'parameters', headline: 'CHANGES', fails: false, details };
});

function describeChange(
  before: GivenParameters,
  after: GivenParameters,
  isReported: (name: string) => boolean,
): Detail[] {
  const names = new Set([...before.values.keys(), ...after.values.keys()]);
  const changed = [...names].filter((name) => before.values.get(name) !== after.values.get(name) && !isReported(name));
  if (changed.length === 0) return [];
  const { image = '' } = after.container;
  const parameters = parametersOf(after.product, image);
  const describe = (name: string): string => {
    if (!isPublicValue(parameters, name)) return name;
    return `${name} ${before.values.get(name) ?? 'default'} -> ${after.values.get(name) ?? 'default'}`;
  };
  const settings = [detail('settings', changed.map(describe).join(', ')), ...describeReload(before, after, changed)];
  if (parameters === undefined) return [...settings, detail('not known', `whether ${image} takes them`)];
  const adjusted = checkParameters(after.product, image, after.values)
    .filter(({ name, effect }) => effect === 'adjusted' && changed.includes(name))
    .map(({ text, advice }) => detail('adjusted', `${text}, so the server takes the nearest value: ${advice}`));
  return [...settings, ...adjusted];
}

/** Only for servers that reload some of their parameters. */
function describeReload(before: GivenParameters, after: GivenParameters, changed: readonly string[]): Detail[] {
  if (before.reloaded === undefined || after.reloaded === undefined) return [];
  const restarting = changed.filter((name) => before.atStart.get(name) !== after.atStart.get(name));
  const reloaded = changed.filter((name) => !restarting.includes(name));
  return [
    ...detailIf(reloaded.length > 0, 'reload', `is enough for ${reloaded.join(', ')}`),
    ...detailIf(restarting.length > 0, 'restart', `applies ${restarting.join(', ')}`),
  ];
}
