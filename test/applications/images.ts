/** Stand-ins for the images of the recipes. None has a setting for the database. Web servers have the port 8080. */
import { join } from 'node:path';
import { serverImage } from '../application/images';
import { snippet } from '../docs/manual';
import { conda, installed, installedBy } from '../engines/shared/servers';
import { IDLE } from '../fixture/client';
import { Image } from '../nodes/image';

export const [USER, PASSWORD] = ['editor', 'only-for-this-test'];

const UNPRIVILEGED = { users: { app: 1000 }, user: 1000, workingDirectory: '/tmp' };
const write = (path: string, text: string): string => `cat > ${path} <<'END'\n${text}\nEND`;

/** An installation of the package would set up a database. */
const miniflux = (): Image => ({
  ...UNPRIVILEGED,
  build: 'cd /tmp; apt-get update; apt-get download miniflux; dpkg -x miniflux*.deb .; mv usr/bin/miniflux /usr/bin',
  environment: {
    LISTEN_ADDR: ':8080',
    CREATE_ADMIN: '1',
    ADMIN_USERNAME: USER,
    ADMIN_PASSWORD: PASSWORD,
    DISABLE_SCHEDULER_SERVICE: '1',
  },
  command: ['miniflux'],
});

const START_GITEA = `mkdir -p custom/conf
  printf '%s\\n' [security] INSTALL_LOCK=true [server] HTTP_PORT=8080 DISABLE_SSH=true OFFLINE_MODE=true \\
    [cron.update_checker] ENABLED=false [database] > custom/conf/app.ini
  env | sed -n 's/^GITEA__database__//p' >> custom/conf/app.ini
  gitea migrate
  gitea admin user list | grep -q ${USER} || gitea admin user create --admin --username ${USER} --password ${PASSWORD} \\
    --email editor@example.com --must-change-password=false
  exec gitea web`;

const gitea = (): Image => ({
  ...UNPRIVILEGED,
  folders: { '/opt/gitea': join(installedBy('gitea', conda('/opt/gitea', 'gitea=1.25', 'git')), 'programs') },
  environment: { PATH: '/opt/gitea/bin:/usr/bin', HOME: '/tmp', USER: 'app', GITEA_WORK_DIR: '/tmp' },
  command: ['sh', '-ec', START_GITEA],
});

const INSTALL_SYNAPSE =
  'python3 -m pip install --quiet --root-user-action=ignore --target . --python-version 3.13 --only-binary :all:' +
  ' matrix-synapse==1.163.0 psycopg2-binary';

const HOMESERVER = `${snippet('how-to/run-an-application', 'homeserver')}
server_name: example.com
report_stats: false
trusted_key_servers: []
federation_domain_whitelist: []
signing_key_path: /tmp/signing.key
enable_registration: true
enable_registration_without_verification: true
rc_registration: { per_second: 100, burst_count: 100 }
listeners: [{ port: 8080, type: http, bind_addresses: [0.0.0.0], resources: [{ names: [client] }] }]`;

const synapse = (): Image => ({
  ...UNPRIVILEGED,
  packages: ['python3'],
  folders: { '/opt/synapse': installedBy('synapse', INSTALL_SYNAPSE) },
  build: `${write('/etc/homeserver.yaml', HOMESERVER)}\npython3 -m compileall -q /opt/synapse`,
  environment: { PYTHONPATH: '/opt/synapse' },
  command: ['python3', '-m', 'synapse.app.homeserver', '--config-path=/etc/homeserver.yaml'],
});

const WP_CONFIG = `<?php
foreach (['HOST', 'NAME', 'USER', 'PASSWORD'] as $name) define("DB_$name", getenv("WORDPRESS_DB_$name"));
define('WP_HTTP_BLOCK_EXTERNAL', true);
define('DISABLE_WP_CRON', true);
$table_prefix = 'wp_';
eval((string) getenv('WORDPRESS_CONFIG_EXTRA'));
require ABSPATH . 'wp-settings.php';`;

const wordpress = (): Image => ({
  ...UNPRIVILEGED,
  packages: ['wordpress', 'php-cli', 'php-xml'],
  build: write('/usr/share/wordpress/wp-config.php', WP_CONFIG),
  command: ['php', '-d', 'max_execution_time=0', '-S', '0.0.0.0:8080', '-t', '/usr/share/wordpress'],
});

const INSTALL_LIQUIBASE = [
  'org.liquibase:liquibase-core:4.33.0',
  'info.picocli:picocli:4.7.7',
  'com.opencsv:opencsv:5.11.2',
  'org.apache.commons:commons-lang3:3.17.0',
  'org.apache.commons:commons-text:1.13.1',
  'org.apache.commons:commons-collections4:4.5.0',
  'commons-io:commons-io:2.19.0',
  'org.yaml:snakeyaml:2.4',
  'com.mysql:mysql-connector-j:9.4.0',
  'org.mariadb.jdbc:mariadb-java-client:3.5.6',
]
  .map((artifact) => `mvn -q -B dependency:copy -Dartifact=${artifact} -DoutputDirectory=.`)
  .join('\n');

const LIQUIBASE = `#!/bin/sh
exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '/opt/liquibase/*:/srv' \\
  liquibase.integration.commandline.LiquibaseCommandLine --analytics-enabled=false --show-banner=false "$@"`;

export const changelog = (id: string, statement: string): string =>
  `--liquibase formatted sql\n--changeset ${USER}:${id}\n${statement};`;

const shop = (): Image => ({
  ...UNPRIVILEGED,
  folders: {
    '/opt/java': join(installed('java'), 'programs'),
    '/opt/liquibase': installedBy('liquibase', INSTALL_LIQUIBASE),
  },
  build: [
    write('/usr/bin/liquibase', LIQUIBASE),
    'chmod +x /usr/bin/liquibase',
    write('/srv/changelog.sql', changelog('table', 'CREATE TABLE notes (title varchar(40) PRIMARY KEY)')),
  ].join('\n'),
  environment: { PATH: '/opt/java/lib/jvm/bin:/usr/bin' },
  command: IDLE,
});

const IMAGES: { readonly [name: string]: () => Image } = { miniflux, gitea, synapse, wordpress, shop };

export const imageOf = (name: string): Image => IMAGES[name.replace(/^.*\/|:.*/g, '')]?.() ?? serverImage(name);
