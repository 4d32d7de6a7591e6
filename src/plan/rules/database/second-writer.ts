/** Two databases begin to upload backups of one name to one path. */
import type { Diagnostic } from '../../../manifest/diagnostic';
import { backupPath, findSecondWriter, uploadOf } from '../../../prove/rules/backup-path';
import { type Upload, uploadsIn } from '../../../prove/rules/uploads';
import { acceptedBy } from '../../../prove/verdict/accept';
import { afterPruning } from '../../changes/pod-change';
import type { Surroundings } from '../../changes/surroundings';
import type { Consequence } from '../../report';
import { detail, warning } from '../details';
import { ruleFor } from '../rule';
import { isDatabase } from '../../../subject/database';

/** Whether the database had this finding, or a worse one, before the change. */
function wasShared(own: Upload, { severity }: Diagnostic, { before, otherUnits }: Surroundings): boolean {
  const old = uploadsIn(before).find(
    ({ writer, name, path }) => writer.namespace === own.writer.namespace && name === own.name && path === own.path,
  );
  const finding = old && findSecondWriter(old, [...uploadsIn(before), ...otherUnits.uploads('before')]);
  return finding !== undefined && [severity, 'error'].includes(finding.severity);
}

export const secondWriter = ruleFor(['created', 'updated', 'unchanged'], (change): Consequence | undefined => {
  const { after: set, surroundings } = change;
  if (!isDatabase(set) || acceptedBy(set, []).reasons.has(backupPath.id)) return undefined;
  const manifests = afterPruning(surroundings);
  const own = uploadOf(set, manifests);
  if (own === undefined) return undefined;
  const finding = findSecondWriter(own, [...uploadsIn(manifests), ...surroundings.otherUnits.uploads('after')]);
  if (finding === undefined || wasShared(own, finding, surroundings)) return undefined;
  const { message, reason = '', advice = '' } = finding;
  const details = [detail('backups', message), detail('why', reason), detail('instead', advice)];
  if (finding.severity !== 'error') return warning('backup-path', details);
  return { rule: 'backup-path', headline: 'BREAKS', fails: true, details };
});
