import { POSTGRESQL } from './postgresql';
import { READY_PEERS } from '../../cluster/problem';
import type { Engine } from '../engine';
import { ALWAYS } from '../fact';

/**
 * The facts of the server that Patroni does not change. It replaces the entry point and its variables, writes the
 * addresses and the paths of keys, and raises the settings of a standby. Upgrades are judged by the image alone.
 */
const { clientPorts, shutdown, sortsByCLibrary, onFileShares, failsInRecovery, memory, sharedMemory } = POSTGRESQL;

/** The program, or a script of its name. */
const STARTS = /^[^\s=]* (?:(?:\S*\/)?(?:ba)?sh )?(?:\S*\/)?patroni(?:\.sh)?(?:\s|$)/;
const VARIABLES = /^(?:PATRONI_(?:NAME|SCOPE|KUBERNETES_\w+|POSTGRESQL_DATA_DIR)|SPILO_CONFIGURATION)=/;

/**
 * PostgreSQL under Patroni, in any image. Its tags and folders are not known: the images of Zalando, Percona, Crunchy
 * and Timescale have their own, and Patroni's configuration moves them.
 */
export const PATRONI: Engine = {
  name: 'patroni',
  imageNames: ['patroni', 'spilo', 'spilo-14', 'spilo-15', 'spilo-16', 'spilo-17', 'spilo-18'],
  recognizedBy: new RegExp(`${STARTS.source}|${VARIABLES.source}`, 'm'),
  source: 'github.com/patroni/patroni, patroni/api.py: do_GET_readiness; docs/replication_modes.rst',
  probes: [
    {
      matches: /\/readiness\b/,
      model: READY_PEERS,
      why:
        'a standby needs a primary,' +
        ' and in synchronous mode only the last primary or its synchronous standby becomes one',
    },
  ],
  // Members publish the addresses of their pods in the store.
  byAddress: true,
  failsOver: {
    onlyPrimary: /^GET :8008\/(?:primary|master|leader|read-write)?(?:\?|$)/,
    instead: { readiness: '/readiness', liveness: '/liveness', port: 8008 },
  },
  clientPorts,
  oneWriter: true,
  keepsData: true,
  needsOwner: ALWAYS,
  shutdown,
  sortsByCLibrary,
  onFileShares,
  failsInRecovery,
  memory,
  sharedMemory,
};
