import { UsageError } from '../../input/usage-error';
import { isNamed } from '../../manifest/named';
import type { ProveInput } from '../../prove';
import { setsNamed, theOne } from '../../subject/named';

/** If there are several units, selects the one that has the set. */
function chosenUnit(input: ProveInput, name: string | undefined, within: string | undefined): ProveInput {
  const { units = [], ...others } = input;
  const all = units.filter(({ manifests }) => manifests.statefulSets.some((set) => isNamed(set, name)));
  const applied = all.some(({ aside }) => aside === undefined) ? all.filter(({ aside }) => aside === undefined) : all;
  const having = within === undefined ? applied : all.filter(({ unit }) => unit === within);
  if (within !== undefined && having.length === 0) {
    const known = all.length === 0 ? 'leave it out' : `write one of ${all.map(({ unit }) => unit).join(', ')}`;
    throw new UsageError(`--in ${within}: no such unit has ${name ?? 'a StatefulSet'}: ${known}`);
  }
  if (having.length > 1) {
    throw new UsageError(
      `${name ?? 'a StatefulSet'} is applied in ${having.length} places: give one of them as the path:` +
        ` ${having.map(({ unit }) => unit).join(', ')}`,
    );
  }
  return having.length === 0 ? input : { ...others, manifests: having[0].manifests };
}

/**
 * Selects one set by name: `db`, or `prod/db` if two namespaces have one. The other sets remain as workloads beside it.
 * Refuses manifests that cannot be read.
 */
export function chosenSet(read: ProveInput, name: string | undefined, within?: string): ProveInput {
  const input = chosenUnit(read, name, within);
  const unreadable = input.diagnostics.find((diagnostic) => diagnostic.severity === 'error');
  if (unreadable)
    throw new UsageError(
      `${unreadable.where ? `${unreadable.where.file}:${unreadable.where.line}: ` : ''}${unreadable.message}.` +
        ' Run prove to see all of it',
    );
  const sets = input.manifests.statefulSets;
  const meant = theOne(setsNamed(sets, name), 'with --set');
  const others = [...input.manifests.others, ...sets.filter((set) => set !== meant)];
  return { ...input, manifests: { ...input.manifests, statefulSets: [meant], others } };
}
