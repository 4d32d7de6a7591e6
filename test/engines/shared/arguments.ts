import { Image } from '../../nodes/image';

/**
 * An image in which a program appends its arguments to a file at each call. The process list of the node shows the
 * same, but a test that reads it would miss short calls.
 */
export function recordingArguments(image: Image, program: string, file: string): Image {
  const path = image.environment?.PATH ?? '/usr/local/bin:/usr/bin:/bin';
  const wrapper = `#!/bin/sh\nprintf '%s\\n' "${program} $*" >> ${file}\nPATH=${path} exec ${program} "$@"`;
  return {
    ...image,
    environment: { ...image.environment, PATH: `/recording:${path}` },
    build: `${image.build ?? ''}\nmkdir /recording\ncat > /recording/${program} <<'END'\n${wrapper}\nEND\nchmod 755 /recording/${program}`,
  };
}
