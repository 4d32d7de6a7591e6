import { SECTIONS, Tutorial } from './tutorial';

/** Goal: the steps of the tutorial that need no cluster work as written. first-database.suite.ts types all of them. */
test('every step does what the tutorial says', async () => {
  const tutorial = new Tutorial();
  try {
    await tutorial.follow(SECTIONS);
    expect(tutorial.typed).toHaveLength(9);
  } finally {
    tutorial.end();
  }
});
