import { script } from '../../../scripts/script';
import { PostgresqlOptions } from '../options';

/** The scripts of a server that can have standbys, with or without failover. */
export function serverScripts({ archive }: PostgresqlOptions): { [name: string]: string } {
  return {
    'passfile.sh': script('postgresql/server/passfile.sh'),
    ...(archive && { 'archive.sh': script('postgresql/archive/archive.sh') }),
  };
}
