/** The login rules of a server. Connections from other pods always need a password. */
export interface Logins {
  /** Whether connections from other pods have to be encrypted. */
  readonly encrypted: boolean;
  /** Whether the superuser may connect from other pods. */
  readonly superuser: boolean;
  /** Whether backups log in as the role `backup`. */
  readonly backupRole: boolean;
  /** Whether Patroni may ask its own server for the timeline. */
  readonly localReplication: boolean;
  /** Whether the servers may run with a user id that their image does not know. */
  readonly anyUser: boolean;
  /** For a follower that does not know the passwords in its data: the common name by which its members log in. */
  readonly memberName?: string;
  /** Whether that holds only for replication, because the follower takes over, and a backup Job has the new password. */
  readonly takesOver?: boolean;
}

/** The text of pg_hba.conf. */
export function hostBasedAuthentication(logins: Logins): string {
  const host = logins.encrypted ? 'hostssl' : 'host   ';
  const lines = [
    '# TYPE  DATABASE     USER        ADDRESS    METHOD',
    `local   all          postgres               ${logins.anyUser ? 'peer map=superuser' : 'peer'}`,
    'local   all          exporter               peer map=exporter',
    'local   all          all                    scram-sha-256',
  ];
  if (logins.memberName !== undefined) {
    lines.push(
      'local   replication  replicator             peer map=member',
      `hostssl ${logins.takesOver ? 'replication' : 'replication,all'} replicator all cert map=member`,
    );
  }
  if (logins.localReplication) lines.push('local   replication  replicator             scram-sha-256');
  lines.push(`${host} replication  replicator  all        scram-sha-256`);
  // accounts.sh creates the role `backup` if it finds one of these two lines.
  if (!logins.superuser) lines.push(`${host} all          postgres    all        reject`);
  else if (logins.backupRole) lines.push(`${host} all          backup      all        scram-sha-256`);
  lines.push(`${host} all          all         all        scram-sha-256`);
  return `${lines.join('\n')}\n`;
}

/**
 * The exporter runs as the system user `nobody`, and logs in as `exporter`. It runs as `postgres` where all containers
 * have one user.
 */
const IDENTITIES = `# MAP     SYSTEM    ROLE
exporter  nobody    exporter
exporter  postgres  exporter
`;

/** For images without nss_wrapper (see any-user.sh): CRI-O gives an unknown user its id as a name. */
const ANY_USER = `exporter  /^[0-9]+$ exporter
superuser /^[0-9]+$ postgres
superuser postgres  postgres
`;

/** The text of pg_ident.conf. */
export function userNameMaps({ anyUser, memberName }: Logins): string {
  const members = memberName === undefined ? [] : [memberName, 'postgres', '/^[0-9]+$'];
  return IDENTITIES + (anyUser ? ANY_USER : '') + members.map((name) => `member ${name} replicator\n`).join('');
}
