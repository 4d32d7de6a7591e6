import { MAX_SIZE } from '../../manifest/object-size';

/** `$$`, a reference, or an opening bracket with the rest of the text, which stays as it is. */
const REFERENCE = /\$(?:\$|\(([^)]*)\)|\([^)]*$)/g;

type ValueOf = (name: string) => string | undefined;

/**
 * The values for the references of one text. Once they add up to more than a process can be given, further ones count
 * as unknown: variables that double each other would otherwise fill the memory.
 */
export function bounded(valueOf: ValueOf): ValueOf {
  let room = MAX_SIZE.argument + 1;
  return (name) => {
    const value = valueOf(name);
    room -= value?.length ?? 0;
    return room < 0 ? undefined : value;
  };
}

/**
 * Replaces `$(NAME)` by its value, as the kubelet does (third_party/forked/golang/expansion/expand.go). `$$` is a
 * dollar sign, and a name without a value stays as it is written.
 */
export function expand(text: string, valueOf: ValueOf): string {
  const known = bounded(valueOf);
  return text.replace(REFERENCE, (reference, name?: string) =>
    name === undefined ? reference.replaceAll('$$', '$') : (known(name) ?? reference),
  );
}

/** The names that a text refers to. */
export const referencesIn = (text: string): string[] =>
  [...text.matchAll(REFERENCE)].flatMap(([, name]) => (name === undefined ? [] : [name]));
