import { type DriverResult, driverResults } from '../test/application/drivers/record';

const SERVERS: Readonly<Record<string, string>> = {
  postgresql: 'PostgreSQL',
  mysql: 'MySQL',
  mongodb: 'MongoDB',
  valkey: 'Valkey',
  rabbitmq: 'RabbitMQ',
  nats: 'NATS',
  kafka: 'Kafka',
};

const OPTIONS: Readonly<Record<string, string>> = {
  url: '`url`',
  node: '`url`, `Driver.NODE`',
  variables: '`Driver.NODE`',
  prisma: '`url`, `Driver.PRISMA`',
  jdbc: '`url`, `Driver.JDBC`',
};

export const DRIVER_COLUMNS = ['server', 'clients', 'options', 'plain', 'TLS', 'verifies', 'default', 'timeout'];

function cellsOf({
  form,
  plain,
  encrypted,
  checksAuthority,
  checksName,
  byDefault,
  hasTimeLimit,
}: DriverResult): string[] {
  const answers = [plain, encrypted, checksAuthority && checksName, byDefault, hasTimeLimit];
  return [OPTIONS[form], ...answers.map((isSo) => (isSo ? 'yes' : 'no'))];
}

/** Clients with the same options and results share a row. */
export function driverRows(): string[][] {
  const rows = new Map<string, string[]>();
  for (const [server, results] of Object.entries(driverResults())) {
    for (const result of results) {
      const cells = cellsOf(result);
      const key = [server, ...cells].join();
      const client = `${result.client} ${result.version}`;
      const row = rows.get(key);
      if (row) row[1] += `, ${client}`;
      else rows.set(key, [SERVERS[server], client, ...cells]);
    }
  }
  return [...rows.values()];
}
