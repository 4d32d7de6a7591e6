import { read } from '../../projenrc/files';
import { manualPages } from '../../projenrc/manual';

test.each(Object.entries(manualPages()))('%s is up to date: `npm run generate -- manual`', (path, text) => {
  expect(read(path)).toBe(text);
});
