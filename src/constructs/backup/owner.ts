/** The variables of engines/shared/select-owner.sh. */
import { Construct } from 'constructs';
import { RestoreOptions } from './backup';
import { dnsLabel } from '../../admission/names';
import { addedLater, values } from '../engines/shared/values';
import * as kplus from '../kplus';
import { hasPlaceholder } from '../validation/placeholders';
import { refuse } from '../validation/refuse';

type Variables = { [name: string]: kplus.EnvValue };

/** The namespace comes from the pod, because kubectl, kustomize or Flux may choose it after the synthesis. */
export function ownerVariable(): Variables {
  return { POD_NAMESPACE: addedLater(kplus.EnvValue.fromFieldRef(kplus.EnvFieldPaths.POD_NAMESPACE)) };
}

/** The variables with which a restore chooses among the owners of backups. A named file needs none. */
export function sourceVariables(scope: Construct, { file, fromNamespace }: RestoreOptions): Variables {
  if (fromNamespace === undefined) return file === undefined ? ownerVariable() : {};
  if (file !== undefined) {
    refuse(
      scope,
      'restore has a file and fromNamespace',
      'the file would be restored whichever namespace has written it',
      'Leave one of them out',
    );
  }
  if (!hasPlaceholder(fromNamespace) && dnsLabel(fromNamespace).length > 0) {
    refuse(
      scope,
      `restore.fromNamespace is '${fromNamespace}'`,
      'no namespace can have that name, so the restore would find no backup',
      "Write the namespace in which the backups were taken, such as 'production'",
    );
  }
  return values({ FROM_NAMESPACE: fromNamespace });
}
