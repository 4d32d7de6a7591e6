/** The edits of the example that several suites make. */
import { Edit } from '../../fixture/example';

export const STANDALONE: Edit = { options: { standalone: true }, props: { replicas: 1 } };
export const ONE_SERVER: Edit = { props: { replicas: 1 } };
export const TWO_SERVERS: Edit = { props: { replicas: 2 } };

/** See EARLY_17 in images.ts. */
export const UPGRADABLE: Edit = { options: { version: '17.10-trixie' } };
/** Release 17 has neither this setting nor this library. */
export const PARAMETERS_OF_18 = { io_workers: '2', shared_preload_libraries: 'pg_stat_statements, pg_overexplain' };
export const UPGRADED: Edit = { options: { version: '18', parameters: PARAMETERS_OF_18 } };
export const UPGRADE: Edit = { options: { ...UPGRADED.options, upgradeFrom: { version: '17' } } };
