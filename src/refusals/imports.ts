import type { Refusal } from './refusal';

const TRY_AGAIN = 'If that does not change the program, delete the Job, and apply again.';

/** Refusals of imports from a dump or a server. */
export const IMPORT_REFUSALS: readonly Refusal[] = [
  {
    id: 'import-file-unusable',
    problem: '$FILE cannot be imported, because $reason. Nothing was changed.',
    steps: [{ text: `Provide a complete dump of this engine, as its tool writes it, or gzipped. ${TRY_AGAIN}` }],
  },
  {
    id: 'import-url-unusable',
    problem: 'The entry of the Secret in urlSecretName is no URL for this engine. Nothing was changed.',
    steps: [{ text: `Write it as $scheme://USER:PASSWORD@HOST:PORT/DATABASE. ${TRY_AGAIN}` }],
  },
  {
    id: 'import-databases-differ',
    problem: 'The source has the databases $found, and the import has the targets $declared. Nothing was changed.',
    steps: [
      { text: 'Declare each with addDatabase, under its name in the source.' },
      { text: "Or choose and rename them in initialData, with databases: { declared: 'name in the source' }." },
    ],
  },
  {
    id: 'import-obstacles',
    problem: 'The import has not begun, and $NAME is empty. The log lists all obstacles. The first of $count: $reason',
    steps: [
      {
        text: 'With PostgreSQL, declare a missing extension in addDatabase, or leave a schema out with excludeSchemas.',
      },
      {
        text: `Otherwise grant the privileges or change the objects at the source, or import a dump without them. ${TRY_AGAIN}`,
      },
    ],
  },
  {
    id: 'import-failed',
    problem: 'The import into $database has failed, and $NAME is empty again. The first error: $reason',
    steps: [
      { text: `Correct the dump, the URL or the privileges at the source. ${TRY_AGAIN}` },
      { text: 'To start with an empty database, remove initialData.' },
    ],
  },
];
