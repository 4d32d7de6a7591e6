/** The images that add an extension to the official one of PostgreSQL. c-library.ts names the sources. */
import { cLibraryOf, isExactLibrary } from './c-library';
import { versionOf } from './reference';

function imagesWith(extension: string, major: number): string[] {
  if (extension === 'vector') return ['trixie', 'bookworm'].map((debian) => `pgvector/pgvector:pg${major}-${debian}`);
  return extension.startsWith('postgis') ? ['3.6', '3.5'].map((version) => `postgis/postgis:${major}-${version}`) : [];
}

/** A published image with these extensions, and with the major version and the C library of `image`. */
export function imageWithExtensions(image: string, extensions: readonly string[]): string | undefined {
  const [major] = versionOf(image) ?? [];
  const library = cLibraryOf(image);
  if (major === undefined || !isExactLibrary(library)) return undefined;
  const [first, ...others] = extensions.map((name) =>
    imagesWith(name, major).find((each) => cLibraryOf(each) === library),
  );
  return others.every((other) => other === first) ? first : undefined;
}
