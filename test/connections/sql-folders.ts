/**
 * Folders of migration tools. Each file appends a letter to the only row of the table `steps`. `expected` is that row
 * after the tool itself has applied the folder to PostgreSQL: Flyway 11.14, dbmate 2.36.0, goose 3.27 and golang-migrate
 * 4.20. Prisma 6.19 has applied its folder to SQLite, with the engine in WebAssembly that its npm package has.
 */
export type Files = { [name: string]: string };

export const CREATE = "CREATE TABLE steps (id int PRIMARY KEY, done varchar(50));\nINSERT INTO steps VALUES (1, '');\n";
export const step = (letter: string): string => `UPDATE steps SET done = concat(done, '${letter}');\n`;
const DROP = 'DROP TABLE steps;\n';

const DIALECTS = {
  postgresql: {
    index: 'CREATE INDEX CONCURRENTLY by_done ON steps (done);\n',
    procedure: `CREATE PROCEDURE twice() LANGUAGE plpgsql AS $$\nBEGIN\n${step('p')}${step('q')}END $$`,
  },
  mysql: {
    index: 'CREATE INDEX by_done ON steps (done);\n',
    procedure: `CREATE PROCEDURE twice()\nBEGIN\n${step('p')}${step('q')}END`,
  },
};

export function foldersFor(dialect: keyof typeof DIALECTS): { tool: string; files: Files; expected: string }[] {
  const { index, procedure } = DIALECTS[dialect];
  return [
    {
      tool: 'Flyway',
      files: {
        'R__last.sql': step('r'),
        'U1__create.sql': DROP,
        'V1.10__c.sql': step('c'),
        'V1.1__a.sql': `\ufeff${step('é')}`,
        'V10__d.sql': step('d'),
        'V1_2__b.sql': step('b'),
        'V1__create.sql': CREATE,
        'V2__index.sql': index,
        'README.md': '# Migrations',
      },
      expected: 'ébcdr',
    },
    {
      tool: 'dbmate',
      files: {
        '20260101_create.sql': `-- migrate:up\n${CREATE}\n-- migrate:down\n${DROP}`.replaceAll('\n', '\r\n'),
        '20260102_index.sql': `-- migrate:up transaction:false\n${index}-- migrate:down\n`,
        '20260103_procedure.sql': `-- migrate:up\n${procedure}\n-- migrate:down\n${DROP}`,
        '20260104_call.sql': '-- migrate:up\nCALL twice();\n-- migrate:down\n',
      },
      expected: 'pq',
    },
    {
      tool: 'goose',
      files: {
        '1_create.sql': `-- +goose Up\n${CREATE}-- +goose Down\n${DROP}`,
        '10_call.sql': `-- +goose up\n-- +goose StatementBegin\n${procedure};\n-- +goose StatementEnd\nCALL twice();\n-- +goose down\n${DROP}`,
        '2_index.sql': `-- +goose NO TRANSACTION\n-- +goose Up\n${step('a')}${index}`,
      },
      expected: 'apq',
    },
    {
      tool: 'golang-migrate',
      files: {
        '1_create.down.sql': DROP,
        '1_create.up.sql': `BEGIN;\n${CREATE}COMMIT;\n`,
        '10_call.up.sql': `${procedure};\nCALL twice();`,
        '2_index.up.sql': index,
        '3_a.up.sql': step('a'),
        '.gitkeep': '',
      },
      expected: 'apq',
    },
    {
      tool: 'Prisma',
      files: {
        '20260102000000_more/migration.sql': `BEGIN;\n${step('a')}COMMIT;\n${step('b')}`,
        '0_init/migration.sql': CREATE,
        '0_init/down.sql': DROP,
        'migration_lock.toml': `provider = "${dialect}"`,
      },
      expected: 'ab',
    },
  ];
}
