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
export const mysqlSettings = (server: string, host: string, client: Client): ClientSettings => ({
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
  url: { ...urlOf(server, client), path: [client.database] },
  // No URL suits all drivers, and none of them reads a variable.
  verifiedBy: client.driver === undefined || urlOf(server, client).toVerify ? [] : ['url'],
});

/** @param server `mysql` or `mariadb`. Each has a JDBC driver of its own */
function urlOf(server: string, client: Client): UrlParts {
  const { driver, authority } = client;
  if (driver !== Driver.JDBC) return { scheme: 'mysql', parameters: urlParameters(client) };
  const connectTimeout = '10000';
  if (server === 'mariadb') {
    const parameters = { sslMode: authority && 'verify-full', serverSslCert: authority, connectTimeout };
    return { scheme: 'jdbc:mariadb', parameters };
  }
  // Connector/J reads a CA only from a key store.
  const toVerify = "sslMode: 'VERIFY_IDENTITY', trustCertificateKeyStoreUrl: 'file:PATH_OF_A_JKS_WITH_THE_CA'";
  return { scheme: 'jdbc:mysql', parameters: { sslMode: authority && 'REQUIRED', connectTimeout }, toVerify };
}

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
