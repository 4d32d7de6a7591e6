import type { StaticRule } from './rule';
import { type Upload, uploadsIn } from './uploads';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { helperPods } from '../../subject/pod-groups';

const id = 'hygiene/backup-path';

export const backupPath: StaticRule = {
  id,
  title: 'no other database uploads backups of the same name to the same path',
  check: (subject, manifests, units = [manifests]) => {
    const own = uploadOf(subject, manifests);
    const finding = own && findSecondWriter(own, units.flatMap(uploadsIn));
    return finding ? [finding] : [];
  },
};

export function uploadOf(subject: Subject, manifests: Manifests): Upload | undefined {
  const backup = helperPods(subject, manifests).find(
    ({ role, written }) => role === 'backup' && written.kind === 'CronJob',
  );
  const isOwn = ({ kind, namespace, name }: Upload['writer']): boolean =>
    kind === 'StatefulSet' && namespace === subject.namespace && name === subject.name;
  return uploadsIn(manifests).find(({ writer }) => writer === backup?.written || isOwn(writer));
}

/** Secrets that cannot be read may name different stores, also if they have one name. */
function compareStores(one: Upload, other: Upload): 'same' | 'different' | 'unknown' {
  if (one.address === undefined || other.address === undefined) return 'unknown';
  return one.address === other.address ? 'same' : 'different';
}

export function findSecondWriter(own: Upload, all: readonly Upload[]): Diagnostic | undefined {
  const { writer, name, path } = own;
  const namesakes = all.filter((upload) => upload !== own && upload.name === name && upload.path === path);
  const certain = namesakes.find((upload) => compareStores(own, upload) === 'same');
  const other = certain ?? namesakes.find((upload) => compareStores(own, upload) === 'unknown');
  if (other === undefined) return undefined;
  const isSameNamespace = other.writer.namespace === writer.namespace;
  const place = isSameNamespace ? 'another stage' : `the namespace ${other.writer.namespace}`;
  return {
    rule: id,
    severity: certain ? 'error' : 'warning',
    message: `the database ${name} in the namespace ${writer.namespace} uploads to ${path}, and so does ${name} in ${place}`,
    reason:
      writer.kind === 'StatefulSet'
        ? 'once one of them has a backup, the other refuses to start empty, and a restore can bring the wrong data'
        : "their backups have the same names, so a restore refuses to choose, or brings the other database's data",
    advice: advisePath(own, isSameNamespace ? 'STAGE' : writer.namespace),
    where: writer.at(),
  };
}

function advisePath({ path, secretName }: Upload, directory: string): string {
  const own = [...path.split('/').slice(1), directory].join('/');
  const advice = `give the bucket in backups of the newer of the two its own path, such as '${own}'; initialData can keep the old one`;
  return secretName === undefined ? advice : `${advice}. If the Secrets name different stores, accept this`;
}
