/** The table of the helpers' images on the status page. */
import { HELPERS } from '../../src/images/helpers';
import { OTHER_RELEASES } from '../../test/engines/shared/helper-releases';
import { code, markdownTable } from '../markdown-table';

export const helpersTable = (): string =>
  markdownTable(
    ['default image', 'program', 'the tests run'],
    Object.values(HELPERS).flatMap(({ image, programs, advisories }) =>
      Object.entries(programs).map(([name, release], index) => [
        index === 0 ? code(image) : '',
        `[${name}](${advisories[index]}) ${release}`,
        name in OTHER_RELEASES ? `**${OTHER_RELEASES[name]}**` : 'that release',
      ]),
    ),
  );
