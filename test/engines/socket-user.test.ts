/** Goal: servers whose probes log in as a user of the system get a warning for one that their image lacks. */
import { ENGINES } from '.';
import { engineOf, secretsOf } from './shared/descriptor';
import { synthesized } from './shared/synthesized';
import { warningsOf } from '../constructs/warnings';

describe.each(ENGINES.filter(({ name }) => ['mysql', 'mariadb'].includes(name)))('$name', (descriptor) => {
  const userOf = (props: object, options?: object) =>
    synthesized({
      name: 'db',
      engine: engineOf(descriptor, options),
      ...secretsOf(descriptor),
      replicas: 3,
      ...props,
    }).find(({ kind }) => kind === 'StatefulSet').spec.template.spec.securityContext.runAsUser;
  const securityContext = { user: 2000 };

  test('another user gets a warning in the official image', () => {
    expect(warningsOf(() => userOf({ securityContext }))).toMatch(
      /Leave securityContext out, or write an image in which \w+ is user 2000/,
    );
  });

  test('the user of the image, and any user in another image, are accepted', () => {
    expect([
      userOf({ securityContext: { user: 999 } }),
      userOf({ securityContext, image: 'example.com/db:1' }),
    ]).toEqual([999, 2000]);
  });

  test('asynchronous servers log in with a password, and take any user', () => {
    expect(userOf({ securityContext }, { asynchronous: true })).toBe(2000);
  });
});
