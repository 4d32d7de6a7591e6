/** The SQL files of a migration: their checks, their ConfigMap, and the container that runs them. */
import { ApiObject } from 'cdk8s';
import { MIGRATE, MigrationPod } from './migration-pod';
import { Migrations } from './migrations';
import { SqlRequest } from './require-migration';
import { curlContainer } from '../pods/supporting-pod';
import { hashOfText, shortHash } from '../render/names';
import { refuse } from '../validation/refuse';

/** toolkit/logins/run-files.sh writes such a name into SQL as it is. */
const FILE_NAME = /^\w[\w.-]{0,199}$/;
/** `kubectl apply` copies an object into an annotation, and those may have 256 KiB. */
const MAX_KIB = 240;
/** Flux and Helm would replace these in the text of a manifest, and YAML has no control characters. */
const NEEDS_BASE64 = /\$[{$]|\{\{|[^\P{Cc}\t\n]/u;

type Entries = { [key: string]: string };

/** Sorts 2 before 10, without regard to the locale. */
const sortKey = (name: string): string => `${name.replace(/\d+/g, (digits) => digits.padStart(20, '0'))} ${name}`;

/** Git may check a file out with either kind of line break. */
const checksumOf = (text: string): string => hashOfText(text.replaceAll('\r\n', '\n'));

export class SqlFiles {
  /** Of all names and texts. */
  public readonly checksum: string;
  public readonly configMap: ApiObject;

  /** @throws if the files do not fit into a ConfigMap */
  constructor(
    private readonly migrations: Migrations,
    private readonly request: SqlRequest,
  ) {
    const files = Object.entries(request.files).sort(([a], [b]) => (sortKey(a) < sortKey(b) ? -1 : 1));
    this.requireFiles(files);
    const index = files.map(([name, text]) => `${name} ${checksumOf(text)}\n`).join('');
    const data: Entries = { '.index': index };
    let binaryData: Entries | undefined;
    for (const [name, text] of files) {
      if (NEEDS_BASE64.test(text)) (binaryData ??= {})[name] = Buffer.from(text).toString('base64');
      else data[name] = text;
    }
    this.requireSize({ ...data, ...binaryData });
    this.checksum = shortHash(index);
    const metadata = { ...migrations.metadata, name: `${migrations.metadata.name}-${this.checksum}` };
    const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata, data, binaryData };
    this.configMap = new ApiObject(migrations, `Files-${this.checksum}`, object);
  }

  /** The client runs as the other containers of the library do, whatever the application's user is. */
  public pod(): MigrationPod {
    const { servers } = this.migrations;
    const { runner } = this.request;
    const container = {
      ...curlContainer(servers, MIGRATE, runner, {}),
      image: servers.request.image,
      volumeMounts: [{ name: 'sql', mountPath: '/sql', readOnly: true }],
    };
    return { container, volumes: [{ name: 'sql', configMap: { name: this.configMap.name } }] };
  }

  private requireFiles(files: readonly [name: string, text: string][]): void {
    const { migrations } = this;
    const instead = "Write files: { 'seed.sql': readFileSync('seed.sql', 'utf8') }";
    if (files.length === 0) refuse(migrations, 'a migration has no files', 'it would do nothing', instead);
    for (const [name, text] of files) {
      const wrong = `a migration has the file '${name}'`;
      if (!FILE_NAME.test(name)) {
        refuse(
          migrations,
          wrong,
          'its name is a key of a ConfigMap',
          "Write at most 200 letters, digits, '_', '-' and '.', without a folder",
        );
      }
      if (typeof text !== 'string' || /^\S+\.sql$/.test(text) || text.includes('\0')) {
        refuse(migrations, wrong, 'its value is not the text of SQL statements', instead);
      }
      if (migrations.sqlFiles.has(name)) {
        refuse(migrations, `two migrations have the file '${name}'`, 'the database runs each name once', 'Rename one');
      }
      migrations.sqlFiles.add(name);
    }
  }

  private requireSize(entries: Entries): void {
    // Go escapes these characters in JSON, with six bytes each.
    const size = Math.ceil(Buffer.byteLength(JSON.stringify(entries).replace(/[<>&\u2028\u2029]/g, '\\u0000')) / 1024);
    if (size <= MAX_KIB) return;
    refuse(
      this.migrations,
      `the files of a migration take ${size} KiB in their ConfigMap`,
      `the limit is ${MAX_KIB} KiB, so that kubectl apply can store it`,
      'Put them into an image, for addMigration. For the first data of new servers, use InitialData.fromDump',
    );
  }
}
