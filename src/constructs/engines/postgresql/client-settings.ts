import { PORT } from './paths';
import { isOn } from '../../../defaults/features';
import { Client, ClientSettings, UrlParts } from '../../model/contract/client';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { Driver } from '../../model/options/connect-options';

/** Seconds. Packets to a deleted pod are dropped, and without a limit the kernel tries for two minutes. */
const CONNECT_TIMEOUT = '10';

/** https://www.postgresql.org/docs/current/libpq-envars.html */
export function postgresqlSettings(request: DatabaseRequest, client: Client): ClientSettings {
  const { authority, driver } = client;
  const host = client.host('read-write');
  const sslmode = request.tls && (authority ? 'verify-full' : 'require');
  const encryption = { PGSSLMODE: sslmode, PGSSLROOTCERT: authority };
  const timeout = driver || isOn(request, 'clientTimeouts') ? CONNECT_TIMEOUT : undefined;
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
    // postgres.js 3 reads PGSSL in place of PGSSLMODE.
    driverDefaults: { ...encryption, PGSSL: driver === Driver.NODE ? sslmode : undefined, PGCONNECT_TIMEOUT: timeout },
    url: {
      scheme: driver === Driver.JDBC ? 'jdbc:postgresql' : 'postgresql',
      path: [client.database],
      parameters: urlParameters(client, sslmode, timeout),
    },
  };
}

function urlParameters({ driver, authority }: Client, sslmode?: string, timeout?: string): UrlParts['parameters'] {
  switch (driver) {
    case Driver.NODE:
      // postgres.js 3 sends sslrootcert to the server, which refuses it.
      return { sslmode, connect_timeout: timeout };
    case Driver.PRISMA:
      // Its engine takes verify-full for prefer, and reads the CA from sslcert (quaint/src/connector/postgres/url.rs).
      if (!authority) return { connect_timeout: timeout };
      return { sslmode: 'require', sslaccept: 'strict', sslcert: authority, connect_timeout: timeout };
    case Driver.JDBC:
      return { sslmode, sslrootcert: authority, connectTimeout: timeout };
    default:
      return { sslmode, sslrootcert: authority, connect_timeout: timeout };
  }
}
