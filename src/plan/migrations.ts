/** The order of a migration and the new pods of an application, which need a key that its Job writes. */
import type { Applied } from './apply';
import { configReferences } from './configs';
import { detail, listed } from './consequences/rule';
import { allIn } from './neighbours';
import type { Consequence, Detail } from './report';
import { podSpecOf } from './storage/workloads';
import { MIGRATION_ANNOTATION } from '../manifest/annotations';
import type { WrittenObject } from '../manifest/objects';
import { list, object, text } from '../manifest/values';

const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob', 'Pod'];

const keyWrittenBy = (job: WrittenObject | undefined): string =>
  text(object(object(job?.raw ?? {}, 'metadata'), 'annotations'), MIGRATION_ANNOTATION);

function needs(workload: WrittenObject | undefined, key: string): boolean {
  return (
    workload !== undefined &&
    configReferences(podSpecOf(workload.kind, workload.raw)).some(
      ({ kind, name, required = [] }) => kind === 'ConfigMap' && required.some((each) => `${name}/${each}` === key),
    )
  );
}

/** Pods that needed the key before do not wait: it is there already. */
const waitsFor = (workload: Applied, job: Applied): boolean => {
  const key = keyWrittenBy(job.new);
  return key !== '' && job.outcome === 'created' && needs(workload.new, key) && !needs(workload.old, key);
};

const titlesOf = (all: readonly Applied[]): string => listed(all.map((each) => `${each.new!.kind} ${each.new!.name}`));

/** For a new Job: the workloads that wait for it. */
export function beforeWorkloads(job: Applied, results: readonly Applied[]): Detail[] {
  if (keyWrittenBy(job.new) === '') return [];
  const waiting = allIn(results, job.new!.namespace, WORKLOADS).filter((each) => waitsFor(each, job));
  return waiting.length === 0 ? [] : [detail('before', `the new pods of ${titlesOf(waiting)}`)];
}

/** For a workload whose pods are replaced: the Jobs that it waits for. */
export function afterMigrations(workload: Applied, results: readonly Applied[]): Detail[] {
  const jobs = allIn(results, workload.new!.namespace, ['Job']).filter((each) => waitsFor(workload, each));
  if (jobs.length === 0) return [];
  return [detail('after', `${titlesOf(jobs)}: until it succeeds, no new pod starts`)];
}

function migrationImage({ raw }: WrittenObject): string {
  const migrate = list(podSpecOf('Job', raw), 'initContainers').find(({ name }) => name === 'migrate');
  return text(migrate ?? {}, 'image');
}

/** Synthesis derives the key from the image. So another tag under the old key was set later, as kustomize does. */
function isRetagged({ new: job }: Applied, results: readonly Applied[]): boolean {
  if (job?.kind !== 'Job') return false;
  const key = keyWrittenBy(job);
  if (key === '') return false;
  const earlier = allIn(results, job.namespace, ['Job']).find(({ old }) => keyWrittenBy(old) === key)?.old;
  // The same tag from another registry has the same migrations.
  const release = (written: WrittenObject) => migrationImage(written).split('/').at(-1);
  return earlier !== undefined && release(earlier) !== release(job);
}

export function lateMigration(job: Applied, results: readonly Applied[]): Consequence | undefined {
  if (!isRetagged(job, results)) return undefined;
  const key = keyWrittenBy(job.new);
  const waiting = allIn(results, job.new!.namespace, WORKLOADS).filter((workload) => needs(workload.new, key));
  if (waiting.length === 0) return undefined;
  return {
    rule: 'migration',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail(
        'order',
        `the new pods of ${titlesOf(waiting)} start before the migration: its image was changed after synthesis, so they wait for a key that exists already`,
      ),
      detail('instead', 'write the tag in the cdk8s app, for the workloads and for addMigration, and synthesize again'),
    ],
  };
}
