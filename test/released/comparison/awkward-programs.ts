/** Programs that look wrong to a construct, and work because of something that it cannot see. */
import { Chart, Size } from 'cdk8s';
import { Program, Stage } from './synthesis';
import { StatefulDatabase, StatefulDatabaseProps } from '../../../src';
import * as kplus from '../../../src/constructs/kplus';

function addDatabase(
  { library, chart }: Stage,
  props: Partial<StatefulDatabaseProps> = {},
  options: object = {},
  secretName = 'stock',
): StatefulDatabase {
  const database = new library.StatefulDatabase(chart, 'db', {
    engine: library.Engine.postgresql({ version: '17', ...options }),
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials: library.Credentials.fromSecretName('admin'),
    ...props,
  });
  database.addDatabase('stock', { credentials: library.Credentials.fromSecretName(secretName) });
  return database;
}

function addApplication(chart: Chart, database: StatefulDatabase, props: kplus.DeploymentProps = {}): void {
  database
    .database('stock')
    .connect(new kplus.Deployment(chart, 'web', { containers: [{ image: 'web:1' }], ...props }));
}

const PROGRAMS: Record<string, (stage: Stage) => unknown> = {
  'only the application is a client': (stage) => addApplication(stage.chart, addDatabase(stage, { clients: [] })),
  'a client in another namespace': (stage) =>
    addApplication(stage.chart, addDatabase(stage), { metadata: { namespace: 'front' } }),
  'the ServiceAccount of the application': (stage) => {
    addDatabase(stage, { serviceAccount: new kplus.ServiceAccount(stage.chart, 'web', { metadata: { name: 'web' } }) });
  },
  'a Secret called db-accounts': (stage) => addDatabase(stage, {}, {}, 'db-accounts'),
  'a volume called accounts': (stage) => {
    addDatabase(stage).workload.containers[0].mount(
      '/import',
      kplus.Volume.fromEmptyDir(stage.chart, 'import', 'accounts'),
    );
  },
  'a mirrored image': (stage) => addDatabase(stage, { image: 'mirror.example.com/postgres:17' }),
  'a number as a parameter': (stage) => addDatabase(stage, {}, { parameters: { max_connections: 200 } }),
  'a placeholder in the version': (stage) => addDatabase(stage, {}, { version: '17.${MINOR}' }),
  'names for Helm and sed': (stage) =>
    addDatabase(stage, {
      credentials: stage.library.Credentials.fromSecretName('{{ .Values.admin }}'),
      tlsSecretName: '__TLS__',
    }),
  'PostgreSQL as another user': (stage) => addDatabase(stage, { securityContext: { user: 1001 } }),
  'MySQL as another user': (stage) =>
    addDatabase(stage, { engine: stage.library.Engine.mysql({ version: '8.4' }), securityContext: { user: 1001 } }),
  'MariaDB on UBI': (stage) => addDatabase(stage, { engine: stage.library.Engine.mariadb({ version: '11.8-ubi' }) }),
  'two lines in a setting': (stage) => {
    addDatabase(stage, {
      engine: stage.library.Engine.rabbitmq({ version: '4.1', configuration: { heartbeat: '30\nchannel_max = 64' } }),
    });
  },
  'a variable of the entry point': (stage) => {
    addDatabase(stage).workload.containers[0].env.addVariable('POSTGRES_DB', kplus.EnvValue.fromValue('postgres'));
  },
};

export const AWKWARD_PROGRAMS: readonly Program[] = Object.entries(PROGRAMS).map(([name, run]) => ({ name, run }));
