import { cacheFolder } from '../../src/cache/folder';

jest.mock('os', () => ({
  homedir: () => {
    throw new Error('uv_os_homedir returned ENOENT');
  },
}));

test('a user without a home has no cache, unless XDG_CACHE_HOME names one', () => {
  expect(cacheFolder({})).toBeUndefined();
  expect(cacheFolder({ XDG_CACHE_HOME: '/somewhere' })).toMatch(/somewhere.cdk8s-stateful$/);
});
