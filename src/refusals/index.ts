import { ACCOUNT_REFUSALS } from './accounts';
import { BACKUP_REFUSALS } from './backups';
import { CONTINUOUS_REFUSALS } from './continuous';
import { FOLLOWER_REFUSALS } from './followers';
import { GROWTH_REFUSALS } from './growth';
import { IMPORT_REFUSALS } from './imports';
import { OTHER_DATA_REFUSALS } from './other-data';
import { PEER_REFUSALS } from './peers';
import { RECORD_REFUSALS } from './record';
import type { Refusal } from './refusal';
import { SERVER_REFUSALS } from './servers';
import { VOLUME_BACKUP_REFUSALS } from './volume-backups';

export const REFUSALS: readonly Refusal[] = [
  ...RECORD_REFUSALS,
  ...PEER_REFUSALS,
  ...SERVER_REFUSALS,
  ...OTHER_DATA_REFUSALS,
  ...ACCOUNT_REFUSALS,
  ...BACKUP_REFUSALS,
  ...IMPORT_REFUSALS,
  ...CONTINUOUS_REFUSALS,
  ...FOLLOWER_REFUSALS,
  ...GROWTH_REFUSALS,
  ...VOLUME_BACKUP_REFUSALS,
];

export function findRefusal(id: string): Refusal | undefined {
  return REFUSALS.find((refusal) => refusal.id === id);
}
