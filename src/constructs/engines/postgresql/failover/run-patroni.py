# Runs Patroni with two additions. Its sessions get the options in the variable OWN_SESSION, so that no parameter of the
# user fails its queries. And a primary that cannot renew its lock closes its watch of the ConfigMaps.
#
# An open watch outlives its token and its Role. Patroni would see its own lock expire there, and fail its readiness
# although `failsafe_mode` keeps it the primary: load_cluster_from_dcs in patroni/ha.py. Without the watch, it acts as
# it does while the API server is down. Patroni makes the same call after a conflict, and then opens a new watch.

import contextlib, os, sys
from pathlib import Path

try:
    from patroni import psycopg
    from patroni.__main__ import main
    from patroni.dcs.kubernetes import Kubernetes, KubernetesError
except ImportError:
    os.execvp('patroni', ['patroni', *sys.argv[1:]])

update_leader = Kubernetes.update_leader

def update_leader_or_close_watch(self, *args, **options):
    try:
        return update_leader(self, *args, **options)
    except KubernetesError:
        # Another release may lack these names.
        with contextlib.suppress(AttributeError):
            self._kinds.kill_stream()
        raise

connect = psycopg.connect

# Patroni's own options come last, and win. The statement is for the names that not every release has.
def connect_with_own_session(*args, **parameters):
    parameters['options'] = f"{os.environ['OWN_SESSION']} {parameters.get('options', '')}"
    connection = connect(*args, **parameters)
    if 'replication' not in parameters:
        with connection.cursor() as cursor:
            cursor.execute("""SELECT set_config(name, '0', false)
                FROM unnest(ARRAY['idle_session_timeout', 'transaction_timeout']) AS name
                WHERE current_setting(name, true) IS NOT NULL""")
    return connection

psycopg.connect = connect_with_own_session
Kubernetes.update_leader = update_leader_or_close_watch
# multiprocessing imports this file again.
if __name__ == '__main__':
    with contextlib.suppress(OSError):
        Path('/proc/self/comm').write_text('patroni')
    main()
