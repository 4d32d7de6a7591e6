/** The order of a migration and the new pods of an application, which need a key that its Job writes. */
import type { Applied } from './apply';
import { configReferences } from './configs';
import { detail, listed } from './consequences/rule';
import { allIn } from './neighbours';
import type { Detail } from './report';
import { podSpecOf } from './storage/workloads';
import { MIGRATION_ANNOTATION } from '../manifest/annotations';
import type { WrittenObject } from '../manifest/objects';
import { object, text } from '../manifest/values';

const WORKLOADS = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob', 'Pod'];

const keyWrittenBy = (job: WrittenObject | undefined): string =>
  text(object(object(job?.raw ?? {}, 'metadata'), 'annotations'), MIGRATION_ANNOTATION);

function needs(workload: WrittenObject | undefined, key: string): boolean {
  return workload !== undefined && configReferences(podSpecOf(workload.kind, workload.raw))
    .some(({ kind, name, required = [] }) => (
      kind === 'ConfigMap' && required.some((each) => `${name}/${each}` === key)
    ));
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
