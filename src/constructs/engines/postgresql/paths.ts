/** The port and the folders of a PostgreSQL pod. */
import { clientPorts } from '../../toolkit/images/official-image';

export const PORT = clientPorts('postgres').client;
export const CONFIGURATION = '/etc/postgresql-configuration';
/** The number of servers. In the pod template, a new number would restart every server. */
export const REPLICAS_FILE = `${CONFIGURATION}/replicas`;
/** The settings that follow the size of the claim. Running servers load a change. */
export const SIZES_FILE = `${CONFIGURATION}/sizes.conf`;
/** The setting that follows the free space of the volume. See slot-limit.sh. */
export const SLOT_LIMIT_FILE = '/dev/shm/slot-limit.conf';
/** The refusal about a logical slot. See watch-slots.sh. */
export const SLOT_REPORT_FILE = '/dev/shm/slot.refusal';
export const CERTIFICATES = '/etc/postgresql-certificates';
/** A volume in memory, for files with passwords. */
export const MEMORY = '/run/replication';
export const PASSFILE = `${MEMORY}/passfile`;
/** The folder of the socket in the official image; library.sh has it too: https://github.com/docker-library/postgres */
export const SOCKET = '/var/run/postgresql';
