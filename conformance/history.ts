/**
 * Compares the API server's answers that `plan` predicts with those of the server's own code (recorder/verdicts), for
 * every change of a StatefulSet, a claim or a budget in the history of git repositories. Needs Go.
 *
 *   npm run -s conformance -- history [--kubernetes 1.37] REPOSITORY...
 */
import { parseArgs } from 'node:util';
import { changesIn } from './history-changes';
import { versionMeant } from './live-modules';
import { build, recordVerdicts } from './live-recorder';
import { concluded, runMain } from './recordings';
import { kubernetesOf } from '../src/environment/kubernetes';
import { same } from '../src/manifest/compare';
import type { JsonObject } from '../src/manifest/json';
import type { WrittenManifests } from '../src/manifest/objects';
import { readManifests } from '../src/manifest/read';
import { object } from '../src/admission/values';
import { applyManifests } from '../src/plan/apply';
import type { Applied } from '../src/plan/apply/applied';
import { resolveApiVersions } from '../src/plan/units/api-versions';

/** Not Services: their storage adds fields, and the recorder does not run it. */
const KINDS = ['StatefulSet', 'PersistentVolumeClaim', 'PodDisruptionBudget'];

interface Compared {
  readonly what: string;
  readonly ours: Applied;
}

interface Answer {
  readonly http: number;
  readonly message?: string;
  readonly causes?: readonly { readonly message: string }[];
  readonly result?: JsonObject;
}

const read = (text: string) => readManifests([{ path: 'manifest.yaml', bytes: new TextEncoder().encode(text) }]);

/** The updates of existing objects, with the answer that `plan` predicts. */
function updatesIn(repository: string, version: string): Compared[] {
  const kubernetes = kubernetesOf({ kubernetes: version });
  const seen = new Set<string>();
  return [...changesIn(repository)].flatMap(({ commit, path, old, new: written }) => {
    const { unserved, ...sides } = resolveApiVersions(read(old), read(written));
    const results = applyManifests(sides.before as WrittenManifests, sides.after, { ...kubernetes, unserved }).results;
    return results.flatMap((ours): Compared[] => {
      if (ours.before === undefined || ours.after === undefined || ours.storedBefore === undefined) return [];
      const key = JSON.stringify([ours.before.raw, ours.after.raw]);
      if (!KINDS.includes(ours.after.kind) || unserved.has(ours.after) || seen.has(key)) return [];
      seen.add(key);
      return [{ what: `${repository} ${commit.slice(0, 12)} ${path} ${ours.after.kind} ${ours.after.name}`, ours }];
    });
  });
}

/** A description of the difference, or undefined if both agree. */
function differenceOf(
  { outcome, errors, requested: asked }: Applied,
  { http, message = '', causes, result }: Answer,
): string | undefined {
  const isTaken = http === 200;
  if (isTaken !== (outcome !== 'refused')) return `the server says ${http} ${message}, the plan ${outcome}`;
  if (isTaken)
    return result === undefined || same(object(result, 'spec'), object(asked!, 'spec'))
      ? undefined
      : 'the server stores another spec';
  const [theirs, ours] = [causes?.map((each) => each.message) ?? [message], errors.map((each) => each.message)];
  return same([...theirs].sort(), [...ours].sort())
    ? undefined
    : `the server says ${theirs.join('; ')}, the plan ${ours.join('; ')}`;
}

function main(args: readonly string[]): number {
  const { values, positionals } = parseArgs({
    args: [...args],
    options: { kubernetes: { type: 'string', default: '1.37' } },
    allowPositionals: true,
  });
  const version = versionMeant(values.kubernetes);
  const updates = positionals.flatMap((repository) => updatesIn(repository, version));
  const asked = updates.map(({ what, ours }) =>
    JSON.stringify({ what, old: ours.before!.raw, manifest: ours.after!.raw, applied: true }),
  );
  const answers = recordVerdicts(build(version, 'verdicts'), asked.join('\n')).toString('utf8').trimEnd().split('\n');
  const differences = updates.flatMap(({ what, ours }, index) => {
    const difference = differenceOf(ours, JSON.parse(answers[index]) as Answer);
    return difference === undefined ? [] : [`${what}: ${difference}`];
  });
  for (const difference of differences) console.log(difference);
  return concluded(updates.length, differences.length);
}

if (require.main === module) runMain(main);
