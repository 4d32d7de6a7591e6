/** The scripts in the manifests of all variants of all engines. */
import { ENGINES } from '.';
import { Script, scriptsIn } from './shared/scripts';
import { variantsOf } from './shared/variants';
import { sourceOf } from '../../projenrc/scripts';

export const VARIANTS = ENGINES.flatMap(variantsOf);
export const ALL = VARIANTS.flatMap(({ objects }) => scriptsIn(objects));
export const SCRIPTS = [...new Map(ALL.map((each) => [each.text, each])).values()].map((each) => ({
  ...each,
  name: each.origin ?? each.text,
}));

export const shellOf = ({ origin, shell }: Script) =>
  origin === undefined ? shell : /^#!\/bin\/(\w+)\n/.exec(sourceOf(origin))?.[1];
