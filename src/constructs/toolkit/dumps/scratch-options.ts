import { keepReferences, referencedNames } from '../server/user-variables';

/**
 * Options `--name=value` for a scratch server, from those settings of the user whose names match. A setting that names
 * a variable is left out, because only the servers have that.
 */
export function scratchOptions(settings: { readonly [name: string]: string } = {}, needed: RegExp): string[] {
  return Object.entries(settings)
    .filter(([name]) => needed.test(name))
    .map(([name, value]) => `--${name}=${value}`)
    .filter((option) => referencedNames(option).length === 0)
    .map((option) => keepReferences(option));
}
