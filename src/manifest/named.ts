/** Whether a text fits a pattern in which `*` stands for any characters. */
function fitsPattern(text: string, pattern: string): boolean {
  const [first, ...parts] = pattern.split('*');
  const last = parts.pop();
  if (last === undefined) return text === pattern;
  let from = first.length;
  for (const part of parts) {
    const at = text.indexOf(part, from);
    if (at < 0) return false;
    from = at + part.length;
  }
  return text.startsWith(first) && text.slice(from).endsWith(last);
}

/**
 * Whether an object has the name that a user wrote: `db`, `prod/db`, or a pattern such as `prod-*` for either part.
 * Without a name, every object matches.
 */
export function isNamed(
  { namespace, name }: { readonly namespace: string; readonly name: string },
  asked: string | undefined,
): boolean {
  if (asked === undefined) return true;
  const slash = asked.indexOf('/');
  return fitsPattern(name, asked.slice(slash + 1)) && (slash < 0 || fitsPattern(namespace, asked.slice(0, slash)));
}
