/** The scripts in the manifests of all variants of all engines. */
import { ENGINES } from '.';
import { Script, scriptsIn } from './shared/scripts';
import { variantsOf } from './shared/variants';
import { sourceOf } from '../../projenrc/scripts';
import { Engine } from '../../src';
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
export const ALL = [...VARIANTS.map(({ objects }) => objects), ...OF_APPLICATIONS].flatMap((objects) =>
  scriptsIn(objects),
);
export const SCRIPTS = [...new Map(ALL.map((each) => [each.text, each])).values()].map((each) => ({
  ...each,
  name: each.origin ?? each.text,
}));

export const shellOf = ({ origin, shell }: Script) =>
  origin === undefined ? shell : /^#!\/bin\/(\w+)\n/.exec(sourceOf(origin))?.[1];
