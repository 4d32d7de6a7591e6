/** The SQL files of a migration: their ConfigMap, and the container that runs them. */
import { ApiObject } from 'cdk8s';
import { MIGRATE, MigrationPod } from './migration-pod';
import { Migrations } from './migrations';
import { SqlRequest } from './require-migration';
import { requireSqlFile, SqlFile, warnOfContent, warnOfFolder, WRITE_FILES } from './sql/checks';
import { inRunOrder, prismaDirectory, recordedName } from './sql/names';
import { plainText, prepareSql } from './sql/prepare';
import { withRetries } from './sql/retries';
import { warnOfRollbacks } from './sql/rollbacks';
import { asksForNoTransaction, markersOf, toolsOf, upSections } from './sql/sections';
import { selectFiles } from './sql/selection';
import { SQL_INDEX } from '../../manifest/sql-files';
import { curlContainer } from '../pods/supporting-pod';
import { hashOfText, shortHash } from '../render/names';
import { refuse } from '../validation/refuse';
import { jsonBytes } from '../../manifest/object-size';

/** `kubectl apply` copies an object into an annotation, and those may have 256 KiB. */
const MAX_KIB = 240;
/** Flux and Helm would replace these in the text of a manifest, and kubectl's YAML takes no control characters. */
const NEEDS_BASE64 = /\$[{$]|\{\{|[^\P{Cc}\t\n]|[\p{Cs}\u2028\u2029\ufeff\ufffe\uffff]/u;

type Entries = { [key: string]: string };

/** Of the whole text, as databases have recorded it since 1.5.0. Git may check out either kind of line break. */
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
    const files = this.readFiles();
    const index = files.map(({ name, text }) => `${name} ${checksumOf(text)}\n`).join('');
    const inParts = files.flatMap(({ name, commitsInParts }) => (commitsInParts ? `${name}\n` : [])).join('');
    const data: Entries = { [SQL_INDEX]: index };
    let binaryData: Entries | undefined;
    for (const file of files) {
      const { name } = file;
      const { sql, commits } = withRetries(file, request.runner.dialect);
      if (commits !== undefined) data[`.commits.${name}`] = commits;
      if (NEEDS_BASE64.test(sql)) (binaryData ??= {})[name] = Buffer.from(sql).toString('base64');
      else data[name] = sql;
    }
    if (inParts !== '') data['.in-parts'] = inParts;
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
      ...curlContainer(servers, MIGRATE, runner.script, {}),
      image: servers.request.image,
      volumeMounts: [{ name: 'sql', mountPath: '/sql', readOnly: true }],
    };
    return { container, volumes: [{ name: 'sql', configMap: { name: this.configMap.name } }] };
  }

  /** The files that run, in their order. */
  private readFiles(): SqlFile[] {
    const { migrations } = this;
    const { files: texts, runner } = this.request;
    const { dialect } = runner;
    const selected = selectFiles(migrations, texts).map((path) => {
      const [name, text] = [recordedName(path), texts[path]];
      this.requireFile(name, text);
      const plain = plainText(text);
      return { path, name, text, plain, markers: markersOf(plain, dialect) };
    });
    if (selected.length === 0)
      refuse(migrations, 'a migration has no files to run', 'it would do nothing', WRITE_FILES);
    const tools = toolsOf(...selected.map(({ markers }) => markers));
    const files = inRunOrder(selected).map(({ path, name, text, plain, markers }) => {
      const sections = upSections(plain, markers, tools);
      const prepared = prepareSql(sections.sql, dialect, asksForNoTransaction(plain, texts[`${path}.conf`]));
      return { name, text, directory: prismaDirectory(path), ...sections, ...prepared };
    });
    for (const file of files) {
      warnOfContent(migrations, file, dialect);
      warnOfRollbacks(migrations, file, dialect);
    }
    warnOfFolder(migrations, files);
    return files;
  }

  private requireFile(name: string, text: string): void {
    const { migrations } = this;
    requireSqlFile(migrations, name, text);
    if (migrations.sqlFiles.has(name)) {
      refuse(migrations, `two migrations have the file '${name}'`, 'the database runs each name once', 'Rename one');
    }
    migrations.sqlFiles.add(name);
    // A text that is far too large is refused before it is parsed.
    if (text.length > 10 * MAX_KIB * 1024) this.requireSize({ [name]: text });
  }

  private requireSize(entries: Entries): void {
    const size = Math.ceil(jsonBytes(entries) / 1024);
    if (size <= MAX_KIB) return;
    refuse(
      this.migrations,
      `the files of a migration take ${size} KiB in their ConfigMap`,
      `the limit is ${MAX_KIB} KiB, so that kubectl apply can store it`,
      'Put them into an image, for addMigration. For the first data of new servers, use InitialData.fromDump',
    );
  }
}
