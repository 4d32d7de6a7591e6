/** The facts that all images of Bitnami share. */
import type { SettingNames } from '../fact';
import type { ImageFacts, RequiredVariable } from '../image';

interface Differences extends Partial<ImageFacts> {
  /** The data folder below /bitnami. */
  readonly folder?: string;
  /** Settings beside NAME_DATA_DIR and NAME_VOLUME_DIR. */
  readonly movedBy?: SettingNames;
}

export function bitnami(
  name: string,
  { folder = `${name}/data`, movedBy = [], ...rest }: Differences = {},
): ImageFacts {
  const [server] = folder.split('/');
  const prefix = server.toUpperCase();
  const source = `github.com/bitnami/containers, ${name}: README and ${server}-env.sh`;
  return {
    repository: new RegExp(`^bitnami(?:legacy|secure)?/${name}$`),
    example: `bitnamilegacy/${name}:latest`,
    source,
    user: 1001,
    entryPointDecides: true,
    configuration: `/opt/bitnami/${server}`,
    folders: [{ path: `/bitnami/${folder}`, movedBy: [`${prefix}_DATA_DIR`, `${prefix}_VOLUME_DIR`, ...movedBy] }],
    writes: [{ path: '/tmp', what: 'temporary files', movedBy: ['TMPDIR'], source: 'bitnami/charts#2673' }],
    ...rest,
  };
}

/** The setup of a database ends without a password, unless it is a replica or is told to. */
export const passwordOfBitnami = (...oneOf: string[]): RequiredVariable => ({
  oneOf: [...oneOf, 'ALLOW_EMPTY_PASSWORD'],
  unless: /_REPLICATION_MODE=(?:slave|replica)/,
  error: `The ${oneOf[0]} environment variable is empty or not set`,
  source: 'github.com/bitnami/containers, empty_password_error in the lib*.sh of each image',
});
