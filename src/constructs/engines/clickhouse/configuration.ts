import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { CERTIFICATES, members, voters } from '../../toolkit/server/server';
import { plannedMemory } from '../../toolkit/sizing/sizes';
import { fillPlaceholders } from '../../validation/placeholders';
import { refuse, warn } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** The folder with the file of each server, and the file with the users. */
export const MEMBERS = '/etc/clickhouse-members';

export const METRICS_PORT = 9363;
export const KEEPER_PORT = 9181;
export const RAFT_PORT = 9234;

/** The ports in config.xml of the image. */
export const PLAIN_PORTS = { client: 9000, http: 8123, interserver: 9009 };

/** With certificates, the ports that the comments of that file suggest for encryption. */
export const portsOf = ({ tls }: DatabaseRequest): { client: number; http: number; interserver: number } =>
  tls ? { client: 9440, http: 8443, interserver: 9010 } : PLAIN_PORTS;

/**
 * With certificates, the port for queries between servers. It has to be `tcp_port_secure`, by which a server finds
 * itself in a query ON CLUSTER (Context::getTCPPortSecure), and so cannot be that for clients without a certificate.
 */
export const CLUSTER_PORT = 9441;

/** A configuration file of ClickHouse: https://clickhouse.com/docs/operations/configuration-files */
export const file = (...parts: string[]): string => `<clickhouse>\n${parts.join('\n')}\n</clickhouse>\n`;

/** The configuration that all servers share. It includes the file of each server, and environment variables. */
export function serverFile(workload: StatefulWorkload, request: DatabaseRequest): string {
  const keepers = members(
    workload,
    { ...request, replicas: voters(request) },
    (host) => `    <node><host>${host}</host><port>${KEEPER_PORT}</port>${secure(request)}</node>\n`,
  ).join('');
  const memory = plannedMemory(request);
  return file(
    `  <listen_host>::</listen_host>
  <listen_host>0.0.0.0</listen_host>
  <listen_try>1</listen_try>
  <logger>
    <console>true</console>
    <log remove="remove"/>
    <errorlog remove="remove"/>
  </logger>
  <prometheus>
    <endpoint>/metrics</endpoint>
    <port>${METRICS_PORT}</port>
  </prometheus>

  <include_from from_env="MEMBER"/>
  <remote_servers replace="replace" incl="remote_servers"/>
  <keeper_server incl="keeper_server" optional="true"/>
  <zookeeper>
${keepers}    <!-- With it, only the servers can read and change what they create in Keeper. -->
    <identity from_env="KEEPER_IDENTITY" optional="true" hide_in_preprocessed="true"/>
  </zookeeper>

  <!-- An insert is on the disk before it is answered. -->
  <merge_tree>
    <fsync_after_insert>1</fsync_after_insert>
    <fsync_part_directory>1</fsync_part_directory>
  </merge_tree>

  <!-- With these, ENGINE = ReplicatedMergeTree is enough. A table that is made again, on a server that is new, is the same one. -->
  <macros>
    <shard>1</shard>
    <replica from_env="POD_NAME"/>
  </macros>
  <default_replica_path>/clickhouse/tables/{shard}/{database}/{table}</default_replica_path>
  <distributed_ddl>
    <path>/clickhouse/task_queue/ddl</path>
  </distributed_ddl>

  <interserver_http${request.tls ? 's' : ''}_host from_env="POD_HOST"/>
  <interserver_http_credentials hide_in_preprocessed="true">
    <user>interserver</user>
    <password from_env="INTERSERVER_PASSWORD"/>
  </interserver_http_credentials>

  <!-- Users that are made with SQL are known to all servers. -->
  <user_directories replace="replace">
    <users_xml><path>${MEMBERS}/users.xml</path></users_xml>
    <replicated><zookeeper_path>/clickhouse/access</zookeeper_path></replicated>
  </user_directories>`,
    ...(memory ? [`  <max_server_memory_usage>${memory * 1024 * 1024}</max_server_memory_usage>`] : []),
    ...(request.tls ? [encryption(request)] : []),
  );
}

/** Encrypts connections to another server. */
const secure = ({ tls }: DatabaseRequest): string => (tls ? '<secure>1</secure>' : '');

/**
 * Keeper, Raft and the ports between servers share `openSSL.server`, and accept only certificates of the authority.
 * Clients log in with passwords, so their ports are layers with settings of their own: src/Server/TLSHandler.cpp
 *
 * @see https://clickhouse.com/docs/operations/settings/composable-protocols
 */
function encryption(request: DatabaseRequest): string {
  const { client, http, interserver } = portsOf(request);
  const files = `<certificateFile>${CERTIFICATES}/tls.crt</certificateFile>
      <privateKeyFile>${CERTIFICATES}/tls.key</privateKeyFile>`;
  const forClients = (protocol: string, port: number): string => `
    <plain_${protocol}><type>${protocol}</type></plain_${protocol}>
    <secure_${protocol}>
      <type>tls</type>
      <impl>plain_${protocol}</impl>
      <port>${port}</port>
      ${files}
      <verificationMode>none</verificationMode>
      <disableProtocols>sslv2,sslv3,tlsv1,tlsv1_1</disableProtocols>
    </secure_${protocol}>`;
  const ofClients = request.generatedCertificate
    ? ''
    : '\n  <tcp_port remove="remove"/>\n  <http_port remove="remove"/>';
  return `
  <!-- Those of the file of the image that are not encrypted. -->${ofClients}
  <interserver_http_port remove="remove"/>
  <mysql_port remove="remove"/>
  <postgresql_port remove="remove"/>
  <tcp_port_secure>${CLUSTER_PORT}</tcp_port_secure>
  <protocols>${forClients('tcp', client)}${forClients('http', http)}
  </protocols>
  <interserver_https_port>${interserver}</interserver_https_port>
  <openSSL>
    <server>
      ${files}
      <caConfig>${CERTIFICATES}/ca.crt</caConfig>
      <loadDefaultCAFile>false</loadDefaultCAFile>
      <verificationMode>strict</verificationMode>
    </server>
    <!-- The other servers, beside whom the image trusts: backups go to object stores. -->
    <client>
      ${files}
      <caConfig>${CERTIFICATES}/ca.crt</caConfig>
    </client>
  </openSSL>`;
}

type Settings = { readonly [name: string]: string };

/** The server reads profiles only from the file with the users. */
export function splitProfiles(configuration: Settings): { profiles: Settings; server: Settings } {
  const select = (isProfile: boolean): Settings =>
    Object.fromEntries(Object.entries(configuration).filter(([name]) => name.startsWith('profiles.') === isProfile));
  return { profiles: select(true), server: select(false) };
}

/** The profile `default` applies to every user. The majority of two servers is both, so a restart would stop inserts. */
export function profilesOf(workload: StatefulWorkload, { replicas }: DatabaseRequest, own: Settings): string {
  const settings = { 'profiles.default.insert_quorum': replicas < 3 ? '0' : 'auto', ...own };
  return settingElements(workload, settings).join('');
}

/** The user `default`, who creates other users, and the users of applications from `clickhouseUsers`, if any. */
export const usersFile = (profiles: string, hasDatabases: boolean): string =>
  file(`  ${profiles}
  <quotas><default/></quotas>
  <users hide_in_preprocessed="true">
    <default>
      <password from_env="CLICKHOUSE_PASSWORD"/>
      <networks><ip>::/0</ip></networks>
      <profile>default</profile>
      <quota>default</quota>
      <access_management>1</access_management>
      <named_collection_control>1</named_collection_control>
    </default>${hasDatabases ? '\n    <include from_env="USERS" optional="true"/>' : ''}
  </users>`);

/**
 * One file for each server: the list of all servers and, if it votes, its part of Keeper. Servers apply a change
 * without a restart.
 */
export function memberFiles(workload: StatefulWorkload, request: DatabaseRequest): { [name: string]: string } {
  const port = request.tls ? CLUSTER_PORT : portsOf(request).client;
  const replicas = members(
    workload,
    request,
    (host) => `        <replica><host>${host}</host><port>${port}</port>${secure(request)}</replica>\n`,
  ).join('');
  const cluster = `  <remote_servers>
    <${workload.name}>
      <secret from_env="INTERSERVER_PASSWORD" hide_in_preprocessed="true"/>
      <shard>
        <internal_replication>true</internal_replication>
${replicas}      </shard>
    </${workload.name}>
  </remote_servers>`;
  const files = members(workload, request, (_, ordinal) =>
    file(cluster, ...(ordinal < voters(request) ? [keeper(workload, request, ordinal)] : [])),
  );
  return Object.fromEntries(files.map((text, ordinal) => [`${workload.name}-${ordinal}.xml`, text]));
}

/** https://clickhouse.com/docs/guides/oss/deployment-and-scaling/keeper */
function keeper(workload: StatefulWorkload, request: DatabaseRequest, ordinal: number): string {
  const count = voters(request);
  const servers = members(
    workload,
    { ...request, replicas: count },
    (host, each) =>
      `      <server><id>${each + 1}</id><hostname>${host}</hostname><port>${RAFT_PORT}</port></server>\n`,
  ).join('');
  // Keeper's folder names the number of voters. When one server grows to three, all three start in new folders;
  // otherwise the two new, empty ones could outvote the first.
  return `  <keeper_server>
    ${request.tls ? `<tcp_port_secure>${KEEPER_PORT}</tcp_port_secure>` : `<tcp_port>${KEEPER_PORT}</tcp_port>`}
    <server_id>${ordinal + 1}</server_id>
    <enable_reconfiguration>true</enable_reconfiguration>
    <log_storage_path>/var/lib/clickhouse/keeper-of-${count}/log</log_storage_path>
    <snapshot_storage_path>/var/lib/clickhouse/keeper-of-${count}/snapshots</snapshot_storage_path>
    <coordination_settings>
      <!-- An hour: the others may have to be pulled first. -->
      <startup_timeout>3600000</startup_timeout>
    </coordination_settings>
    <raft_configuration>${request.tls ? '\n      <secure>true</secure>' : ''}
${servers}    </raft_configuration>
  </keeper_server>`;
}

/** The tables in `system` that grow fastest. They are on the volume, and the image never deletes their rows. */
const LOG_TABLES = ['query_log', 'trace_log', 'text_log', 'part_log', 'metric_log', 'asynchronous_metric_log'];

/** https://clickhouse.com/docs/operations/system-tables/overview */
export function logRetention(own: { readonly [name: string]: string }): { [name: string]: string } {
  // The server exits if a table has both `ttl` and `engine`.
  const configured = Object.keys(own).map((name) => name.split('.')[0]);
  const tables = LOG_TABLES.filter((table) => !configured.includes(table));
  return Object.fromEntries(tables.map((table) => [`${table}.ttl`, 'event_date + INTERVAL 7 DAY DELETE']));
}

/** Elements with dots between them, and at the end maybe an attribute: `trace_log.@remove`. */
const SETTING = /^[A-Za-z_][\w-]*(\.[A-Za-z_][\w-]*)*(\.@[A-Za-z_][\w-]*)?$/;

/** XML has no way to write these: https://www.w3.org/TR/xml/#charsets */
const NOT_IN_XML = /[\0-\x08\v\f\x0e-\x1f\ufffe\uffff]/;

export const settingsFile = (workload: StatefulWorkload, settings: Settings): string =>
  file(...settingElements(workload, settings));

/**
 * Settings by their full names: `merge_tree.parts_to_throw_insert` is an element within `merge_tree`.
 *
 * @throws if they cannot be written as XML
 */
function settingElements(workload: StatefulWorkload, settings: Settings): string[] {
  for (const [name, value] of Object.entries(settings)) {
    if (!SETTING.test(fillPlaceholders(name))) {
      warn(
        workload,
        `a setting is called '${name}'`,
        'ClickHouse does not start unless that is a name in XML',
        "Write the names of elements with dots between them, and an attribute last: 'trace_log.@remove'",
      );
    }
    if (NOT_IN_XML.test(value)) {
      refuse(workload, `the setting ${name} has a control character`, 'XML does not allow it', 'Remove it');
    }
    const inner = Object.keys(settings).find((each) => each.startsWith(`${name}.`) && !each.startsWith(`${name}.@`));
    if (inner) {
      const why = `an element has either a value or other elements, so ${inner} is left out`;
      warn(workload, `there are the settings ${name} and ${inner}`, why, 'Remove one of the two');
    }
  }
  const parsed = Object.entries(settings).map(([name, value]) => ({ path: name.split('.'), value: String(value) }));
  return elements(parsed);
}

interface Setting {
  readonly path: readonly string[];
  readonly value: string;
}

function elements(settings: readonly Setting[]): string[] {
  return [...new Set(settings.map(({ path }) => path[0]))].map((name) => {
    const inner = settings
      .filter(({ path }) => path[0] === name)
      .map(({ path, value }) => ({ path: path.slice(1), value }));
    const attributes = inner.filter(({ path }) => path[0]?.startsWith('@'));
    const text = inner.find(({ path }) => path.length === 0);
    const content = text ? escaped(text.value) : elements(inner.filter((each) => !attributes.includes(each))).join('');
    const written = attributes.map(({ path, value }) => ` ${path[0].slice(1)}="${escapedAttribute(value)}"`).join('');
    return `<${name}${written}>${content}</${name}>`;
  });
}

export const escaped = (text: string): string =>
  text.replace(/&/g, '&amp;').replace(/</g, '&lt;').replace(/]]>/g, ']]&gt;');

/** A parser turns line ends and tabs in an attribute into spaces. */
const escapedAttribute = (text: string): string =>
  escaped(text).replace(/["\t\n\r]/g, (character) => `&#${character.charCodeAt(0)};`);
