/** SQL files for all three engines, in the database `seeded`. */
import { Site } from './site';

export const TEXT = 'Größe ${A} $$ {{b}}';

/** Neither has a final semicolon, and the second sorts first by its characters. */
export const SEEDS: { readonly [name: string]: string } = {
  '2-table.sql': 'CREATE TABLE words (id int PRIMARY KEY, word text) -- no line break follows',
  '10-rows.sql': `INSERT INTO words VALUES (1, '${TEXT}')`,
};

export const BROKEN = { '11-more.sql': "INSERT INTO words VALUES (2, 'half');\nSELECT * FROM absent;" };

/** Waits for the Job among these objects to run the files. Returns the exit status and the log, and deletes a failed Job. */
export async function outcomeOfSeeds({ cluster }: Site, objects: readonly any[]): Promise<string> {
  const job = objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('db-seeded-')).metadata
    .name;
  const ended = () => cluster.podsNamed(job).find(({ hasEnded }) => hasEnded);
  await cluster.until(`${job} has run`, () => ended() !== undefined);
  const { status, stdout, stderr } = ended()!.resultOf('migrate');
  if (status !== 0) cluster.kubectl(['delete', 'job', job]);
  return `${status}: ${stdout}${stderr}`;
}
