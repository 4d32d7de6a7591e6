/** The forms of a database that keep their data in different ways, and the first release of each form. */
import { Release } from '../disasters/released-library';
import { Edit } from '../fixture/example';
import { Target } from '../fixture/fixture';

export interface Mode {
  readonly name: string;
  readonly since: Release;
  readonly edit: Edit;
}

const STANDALONE: Mode = {
  name: 'standalone',
  since: '1.2.0',
  edit: { options: { standalone: true, failover: undefined }, props: { replicas: 1 } },
};
const ASYNCHRONOUS: Mode = { name: 'asynchronous', since: '1.1.0', edit: { options: { asynchronous: true } } };

const MODES: { readonly [engine: string]: readonly Mode[] } = {
  mariadb: [ASYNCHRONOUS],
  mysql: [ASYNCHRONOUS],
  postgresql: [STANDALONE],
  valkey: [{ name: 'without Sentinel', since: '1.1.0', edit: { options: { sentinel: false } } }, STANDALONE],
};

/** The modes of an engine beside the mode of its example. */
export const otherModesOf = ({ descriptor }: Target): readonly Mode[] => MODES[descriptor.name] ?? [];
