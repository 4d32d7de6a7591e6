import { PORT } from './paths';
import { Client, ClientSettings, UrlParts } from '../../model/contract/client';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { Driver } from '../../model/options/connect-options';
import { NODE_CA_VARIABLE } from '../../toolkit/logins/variables';

/** Seconds. Packets to a deleted pod are dropped, and without a limit the kernel tries for two minutes. */
const CONNECT_TIMEOUT = '10';

/** https://www.postgresql.org/docs/current/libpq-envars.html */
export function postgresqlSettings(request: DatabaseRequest, client: Client): ClientSettings {
  const { authority, driver } = client;
  const host = client.host('read-write');
  const sslmode = authority && 'verify-full';
  // No URL with the CA suits all drivers, and one that the program has not named got the issued certificate unasked.
  const isForAll = request.generatedCertificate && driver === undefined && client.takesVariables;
  const ofDrivers = isForAll ? [NODE_CA_VARIABLE] : [];
  const encryption = { PGSSLMODE: sslmode, PGSSLROOTCERT: authority };
  return {
    host,
    port: PORT,
    sslMode: sslmode ?? 'disable',
    variables: {
      PGHOST: host,
      PGPORT: String(PORT),
      PGDATABASE: client.database,
      PGUSER: client.user,
      ...encryption,
      PGPASSWORD: client.password,
    },
    caVariables: (form) => (!authority ? [] : form !== 'url' || isForAll ? ['PGSSLROOTCERT', ...ofDrivers] : []),
    verifiedBy: driver === Driver.JDBC ? ['url'] : ['url', 'variables'],
    // postgres.js 3 reads PGSSL in place of PGSSLMODE.
    driverDefaults: {
      ...encryption,
      PGSSL: driver === Driver.NODE || isForAll ? sslmode : undefined,
      PGCONNECT_TIMEOUT: CONNECT_TIMEOUT,
    },
    url: {
      scheme: driver === Driver.JDBC ? 'jdbc:postgresql' : 'postgresql',
      path: [client.database],
      parameters: urlParameters(isForAll ? { ...client, authority: undefined } : client, sslmode),
    },
  };
}

function urlParameters({ driver, authority }: Client, sslmode?: string): UrlParts['parameters'] {
  switch (driver) {
    case Driver.NODE:
      // postgres.js 3 sends sslrootcert to the server, which refuses it.
      return { sslmode, connect_timeout: CONNECT_TIMEOUT };
    case Driver.PRISMA:
      // Its engine takes verify-full for prefer, and reads the CA from sslcert (quaint/src/connector/postgres/url.rs).
      if (!authority) return { connect_timeout: CONNECT_TIMEOUT };
      return { sslmode: 'require', sslaccept: 'strict', sslcert: authority, connect_timeout: CONNECT_TIMEOUT };
    case Driver.JDBC:
      return { sslmode, sslrootcert: authority, connectTimeout: CONNECT_TIMEOUT };
    default:
      return { sslmode, sslrootcert: authority, connect_timeout: CONNECT_TIMEOUT };
  }
}
