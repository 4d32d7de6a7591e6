import { Image } from '../../nodes/image';

/**
 * Functions for the scripts of the stand-ins. `read_files` sets each variable NAME from the file in NAME_FILE, as all of
 * Bitnami's images do.
 */
const LIBRARY = String.raw`is_dir_empty() { [ -z "$(ls -A "$1" 2> /dev/null)" ]; }
is_boolean_yes() { [[ $1 =~ ^(1|yes|true)$ ]]; }
read_files() {
  for name in $(compgen -e | grep '_\(PASSWORDS\?\|KEY\)_FILE$'); do
    if [ -r "$(printenv "$name")" ]; then export "${'$'}{name%_FILE}=$(cat "${'$'}{!name}")"; fi
  done
}`;

/** Shell commands for `Image.build` that create an executable file. */
export const file = (path: string, text: string): string =>
  `mkdir -p "$(dirname ${path})"\ncat > ${path} << 'END_OF_FILE'\n${text}\nEND_OF_FILE\nchmod 755 ${path}`;

/**
 * A stand-in for one of Bitnami's images, with the folders and scripts that its chart refers to:
 * https://github.com/bitnami/containers
 *
 * @param product such as `mariadb`
 * @param base has the programs. Its `build` runs last
 * @param run a bash script that prepares the volume and becomes the server
 * @param variables bash commands that export the defaults of the image
 */
export function bitnamiImage(product: string, base: Omit<Image, 'users'>, run: string, variables = ''): Image {
  const scripts = '/opt/bitnami/scripts';
  const writable = ['conf', 'tmp', 'logs'].map((folder) => `/opt/bitnami/${product}/${folder}`);
  return {
    ...base,
    // The user 1001 has no name.
    users: {},
    user: 1001,
    build: [
      `install -d -m 777 ${writable.join(' ')} /bitnami/${product}`,
      file(`${scripts}/libos.sh`, LIBRARY),
      file(`${scripts}/${product}-env.sh`, `. ${scripts}/libos.sh\nread_files\n${variables}`),
      file(`${scripts}/${product}/entrypoint.sh`, '#!/bin/bash\nexec "$@"'),
      file(`${scripts}/${product}/run.sh`, `#!/bin/bash\n. ${scripts}/${product}-env.sh\nset -e\n${run}`),
      base.build ?? '',
    ].join('\n'),
    entrypoint: [`${scripts}/${product}/entrypoint.sh`],
    command: [`${scripts}/${product}/run.sh`],
  };
}

export const isBitnami = (image: string): boolean => /(^|\/)bitnami(legacy)?\//.test(image);

/** The programs of an official image, without its users and its settings. */
export const programsOf = ({ system, packages, folders }: Image): Partial<Image> => ({ system, packages, folders });
