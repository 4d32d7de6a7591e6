/** The order of a migration and the new pods of an application, which need a key that its Job writes. */
import { type Applied, latestOf } from '../../apply/applied';
import { configReferences } from '../../../subject/names/references';
import { resultsOfKinds } from '../../apply/neighbours';
import type { Consequence, Detail } from '../../report';
import { detail, listed, warning } from '../details';
import { MIGRATION_ANNOTATION, SQL_MIGRATION_KEY } from '../../../manifest/annotations';
import { annotationOf } from '../../../manifest/metadata';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { isWorkload, podSpec, WORKLOAD_KINDS } from '../../../manifest/workloads';

const keyWrittenBy = (job: WrittenObject | undefined): string => annotationOf(job?.raw, MIGRATION_ANNOTATION) ?? '';

/** @param key as `CONFIGMAP/KEY` */
function needsKey(workload: WrittenObject | undefined, key: string): boolean {
  const configMaps = configReferences(podSpec(workload?.raw)).filter(({ kind }) => kind === 'ConfigMap');
  return configMaps.some(({ name, required = [] }) => required.some((entry) => `${name}/${entry}` === key));
}

/** Pods that needed the key before do not wait: it is there already. */
const waitsFor = (workload: Applied, job: Applied): boolean => {
  const key = keyWrittenBy(job.after);
  return key !== '' && job.outcome === 'created' && needsKey(workload.after, key) && !needsKey(workload.before, key);
};

const titlesOf = (results: readonly Applied[]): string => listed(results.map(latestOf).map(kindAndName));

/** For a new Job: the workloads that wait for it. */
export function beforeWorkloads(job: Applied, results: readonly Applied[]): Detail[] {
  if (keyWrittenBy(job.after) === '') return [];
  const waiting = resultsOfKinds(results, job.after!.namespace, WORKLOAD_KINDS).filter((applied) =>
    waitsFor(applied, job),
  );
  return waiting.length === 0 ? [] : [detail('before', `the new pods of ${titlesOf(waiting)}`)];
}

/** For a workload whose pods are replaced: the Jobs that it waits for. */
export function afterMigrations(workload: Applied, results: readonly Applied[]): Detail[] {
  const jobs = resultsOfKinds(results, workload.after!.namespace, ['Job']).filter((applied) =>
    waitsFor(workload, applied),
  );
  if (jobs.length === 0) return [];
  return [detail('after', `${titlesOf(jobs)}: until it succeeds, no new pod starts`)];
}

/** The same tag from another registry has the same migrations. */
const withoutRegistry = (image = ''): string => image.slice(image.lastIndexOf('/') + 1);

function migrationImage({ raw }: WrittenObject): string {
  return withoutRegistry(podSpec(raw).initContainers?.find(({ name }) => name === 'migrate')?.image);
}

function runsImage({ raw }: WrittenObject, image: string): boolean {
  const { containers = [] } = podSpec(raw);
  return containers.some((container) => withoutRegistry(container.image) === image);
}

/** Synthesis derives the key from the image. So another tag under the old key was set later, as kustomize does. */
function isRetagged({ after: job }: Applied, results: readonly Applied[]): boolean {
  if (job?.kind !== 'Job') return false;
  const key = keyWrittenBy(job);
  if (key === '' || key.includes(`/${SQL_MIGRATION_KEY}`)) return false;
  const earlier = resultsOfKinds(results, job.namespace, ['Job']).find(
    ({ before }) => keyWrittenBy(before) === key,
  )?.before;
  return earlier !== undefined && migrationImage(earlier) !== migrationImage(job);
}

export function lateMigration(job: Applied, results: readonly Applied[]): Consequence | undefined {
  if (!isRetagged(job, results)) return undefined;
  const key = keyWrittenBy(job.after);
  const waiting = resultsOfKinds(results, job.after!.namespace, WORKLOAD_KINDS).filter((workload) =>
    needsKey(workload.after, key),
  );
  if (waiting.length === 0) return undefined;
  return {
    rule: 'migration',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail(
        'order',
        `the new pods of ${titlesOf(waiting)} start before the migration:` +
          ' its image was changed after synthesis, so they wait for a key that exists already',
      ),
      detail('instead', 'write the tag in the cdk8s app, for the workloads and for addMigration, and synthesize again'),
    ],
  };
}

/** With `addMigration`, a program names the image twice, and can change only the image of the workload. */
export function staleMigration({ before, after }: Applied, results: readonly Applied[]): Consequence | undefined {
  if (before === undefined || after === undefined || !isWorkload(after)) return undefined;
  for (const { after: job } of resultsOfKinds(results, after.namespace, ['Job'])) {
    const key = keyWrittenBy(job);
    if (job === undefined || key === '' || !needsKey(after, key)) continue;
    const image = migrationImage(job);
    if (!runsImage(before, image) || runsImage(after, image)) continue;
    return warning('migration', [
      detail('order', `${kindAndName(job)} still has ${image}, so the new pods start without their migration`),
      detail(
        'instead',
        'write migrate(workload, { args }) in place of addMigration: it takes the image of the workload',
      ),
    ]);
  }
  return undefined;
}
