import type { Refusal } from './refusal';

/** Refusals of backups, archives and restores. */
export const BACKUP_REFUSALS: readonly Refusal[] = [];
