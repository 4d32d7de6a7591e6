import { Naming } from '../../model/contract/account-support';
import { Client, ClientSettings, UrlParts } from '../../model/contract/client';
import { Driver } from '../../model/options/connect-options';

const SYSTEM_DATABASES = /^(mysql|sys|information_schema|performance_schema)$/i;

/** https://dev.mysql.com/doc/refman/8.4/en/identifier-length.html */
export const MYSQL_NAMING: Naming = {
  engine: 'MySQL',
  databases: { reserved: SYSTEM_DATABASES, maxLength: 64 },
  roles: { reserved: /^(root|replication|mysql(\..*)?)$/, maxLength: 32 },
};

/** https://github.com/MariaDB/server/blob/main/include/mysql_com.h */
export const MARIADB_NAMING: Naming = {
  engine: 'MariaDB',
  databases: { reserved: SYSTEM_DATABASES, maxLength: 64 },
  roles: { reserved: /^(root|mysql|mariadb\.sys)$/, maxLength: 128 },
};

/** Connection settings for an application, in the variables that MySQL clients read. */
export const mysqlSettings = (host: string, client: Client): ClientSettings => ({
  host,
  port: 3306,
  variables: {
    MYSQL_HOST: host,
    MYSQL_PORT: '3306',
    MYSQL_DATABASE: client.database,
    MYSQL_USER: client.user,
    MYSQL_PASSWORD: client.password,
    MYSQL_CA_FILE: client.authority,
  },
  url: { scheme: 'mysql', path: [client.database], parameters: urlParameters(client) },
});

function urlParameters({ driver, authority }: Client): UrlParts['parameters'] {
  if (driver === Driver.PRISMA) {
    // Its adapter uses the driver of MariaDB, which reads `ssl`. Without TLS, that needs the server's key to log in.
    return authority ? { ssl: 'true', sslaccept: 'strict', sslcert: authority } : { allowPublicKeyRetrieval: 'true' };
  }
  if (!authority) return {};
  // mysql2 reads values as JSON, and by default checks no host name (lib/connection_config.js).
  if (driver === Driver.NODE) return { ssl: JSON.stringify({ verifyIdentity: true }) };
  // https://dev.mysql.com/doc/refman/8.4/en/connecting-using-uri-or-key-value-pairs.html
  return { 'ssl-mode': 'VERIFY_IDENTITY', 'ssl-ca': authority };
}
