/**
 * The longest that a statement of a migration waits for a lock. The queries of the application
 * wait behind it for as long. It exceeds the second after which PostgreSQL cancels an autovacuum that is in the way, and
 * the time in which a dump notices a migration.
 */
export const LOCK_SECONDS = 5;

/** The end of the default name of a migration's role. */
export const MIGRATOR_SUFFIX = '_migration';
