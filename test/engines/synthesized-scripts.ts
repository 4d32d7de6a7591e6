/** The scripts in the manifests of all variants of all engines. */
import { Cron, Size } from 'cdk8s';
import { ENGINES } from '.';
import { Script, scriptsIn } from './shared/scripts';
import { variantsOf } from './shared/variants';
import { sourceOf } from '../../projenrc/scripts';
import { Backups, Bucket, Engine, InitialData, StatefulWorkload } from '../../src';
import { manifestsOf, orders } from '../connections/clients';

export const VARIANTS = ENGINES.flatMap(variantsOf);
/** The scripts that only the options of one application bring. */
const OF_APPLICATIONS = [Engine.postgresql({ version: '17' }), Engine.mysql({ version: '8.4' })].flatMap((engine) =>
  [{}, {}].map((props) =>
    manifestsOf((chart) => {
      const shop = orders(chart, { engine, ...props }).addDatabase('shop');
      shop.addSqlMigration({ files: { seed: 'SELECT 1' } });
      shop.addConnectionSecret('shop', { keys: { url: 'URL' } });
    }),
  ),
);
const OF_VOLUMES = manifestsOf((chart) => {
  const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' });
  const set = new StatefulWorkload(chart, 'set', {
    replicas: 1,
    securityContext: { user: 1000, fsGroup: 1000 },
    backups: Backups.toBucket(bucket, { command: ['save'], verify: { schedule: Cron.weekly() } }),
    initialData: InitialData.fromBackups(bucket),
  });
  set.addContainer({ image: 'web:1' }).mount('/data', set.addClaim('data', { storage: Size.gibibytes(1) }));
});
export const ALL = [...VARIANTS.map(({ objects }) => objects), ...OF_APPLICATIONS, OF_VOLUMES].flatMap((objects) =>
  scriptsIn(objects),
);
export const SCRIPTS = [...new Map(ALL.map((each) => [each.text, each])).values()].map((each) => ({
  ...each,
  name: each.origin ?? each.text,
}));

export const shellOf = ({ origin, shell }: Script) =>
  origin === undefined ? shell : /^#!\/bin\/(\w+)\n/.exec(sourceOf(origin))?.[1];
