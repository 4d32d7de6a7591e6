import { ApiObject } from 'cdk8s';
import { IConstruct } from 'constructs';
import { Client, ClientSettings } from '../model/contract/client';
import { ConnectOptions, Driver } from '../model/options/connect-options';
import { Servers } from '../model/servers';
import { differ } from '../render/workloads';
import { isBuiltIn } from '../toolkit/base/built-in-engine';
import { refuse, warn } from '../validation/refuse';

/** @throws if the engine has no logins for applications */
export function clientSettingsOf({ scope, engine, workload, request }: Servers, client: Client): ClientSettings {
  if (isBuiltIn(engine) && engine.clientSettings) return engine.clientSettings(workload, request, client);
  return refuse(
    scope,
    `the engine ${engine.applicationName} cannot declare databases for applications`,
    'the database would not exist',
    'Use clientHost for the address, and a Secret of your own',
  );
}

/** @throws if the engine has no settings for this family of drivers */
export function requireDriver(where: IConstruct, { engine, profile }: Servers, driver: Driver | undefined): void {
  const known = Object.values(Driver).filter((each) => each !== Driver.JDBC || profile.clients.drivers.includes(each));
  if (driver === undefined || known.includes(driver)) return;
  refuse(
    where,
    `driver is '${driver}'`,
    `${engine.applicationName} has no settings for such a family`,
    `Leave it out, or write one of ${known.map((each) => `Driver.${each.toUpperCase()}`).join(', ')}`,
  );
}

export function warnOfDriver(where: IConstruct, { engine, profile }: Servers, options: ConnectOptions): void {
  const { driver } = options;
  if (driver === undefined) return;
  if (!profile.clients.drivers.includes(driver)) {
    const wrong = `no client of Driver.${driver.toUpperCase()} has run against ${engine.applicationName}`;
    warn(where, wrong, 'it may ignore a part of the settings', 'Try the connection, or leave driver out');
  } else if (isBuiltIn(engine)) {
    engine.checkDriver?.(where, options);
  }
}

/** The names at which a client verifies the certificate of the servers. */
export const hostsOf = ({ host, advertisedHosts = [] }: ClientSettings): string[] => [host, ...advertisedHosts];

export function warnOfAdvertisedHosts(
  client: ApiObject,
  { advertisedHosts }: ClientSettings,
  { workload }: Servers,
): void {
  const { namespace } = workload.metadata;
  if (advertisedHosts === undefined || !differ(client.metadata.namespace, namespace)) return;
  warn(
    client,
    `the brokers send their clients to names such as ${advertisedHosts[0]}, which resolve only in the namespace ${namespace}`,
    'this workload is in another, so it could not reach them',
    `Write configuration: { 'advertised.listeners': 'CLIENT://$(POD_HOST).${namespace}.svc:9092' } in the options of the engine`,
  );
}
