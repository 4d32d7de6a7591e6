# Runs Patroni with seven additions. After a failed start of the server, the error of the next attempt is kept for
# watch-member.sh. Its sessions get the options in the variable OWN_SESSION, so that no parameter of the
# user fails its queries. In strict mode, only the standby that Patroni has chosen confirms a commit. It creates its
# ConfigMaps in a way that a Role can limit to their names. A standby cluster connects to its source with the `options` in
# its settings. It replaces postgresql.conf in one step. And a primary that cannot renew its lock closes its watch of the ConfigMaps.
#
# An open watch outlives its token and its Role. Patroni would see its own lock expire there, and fail its readiness
# although `failsafe_mode` keeps it the primary: load_cluster_from_dcs in patroni/ha.py. Without the watch, it acts as
# it does while the API server is down. Patroni makes the same call after a conflict, and then opens a new watch.

import contextlib, os, subprocess, sys, threading, time
from pathlib import Path

try:
    from patroni import global_config, psycopg
    from patroni.__main__ import main
    from patroni.dcs.kubernetes import Kubernetes, KubernetesError, k8s_client
    from patroni.ha import Ha
    from patroni.postgresql.config import ConfigHandler, ConfigWriter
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

# Kubernetes checks the name of a new object only for a server-side apply. That would also change an existing object, so
# it creates an empty one, and only one member wins the conditional patch with the content.
def create_by_apply(self, namespace, body, **options):
    name, exists = body.metadata.name, k8s_client.rest.ApiException(409, 'Conflict')
    try:
        self.read_namespaced_config_map(name, namespace, **options)
    except k8s_client.rest.ApiException as error:
        if error.status != 404:
            raise
    else:
        raise exists
    empty = {'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'name': name, 'labels': body.metadata.labels}}
    path, headers = f'{namespace}/configmaps/{name}?fieldManager=Patroni', {'Content-Type': 'application/apply-patch+yaml'}
    created = self._api_client.call_api('PATCH', path, headers, empty, **options).metadata
    # A webhook can add annotations of its own.
    if any('/' not in key for key in created.annotations or {}):
        raise exists
    content = {'metadata': {'annotations': body.metadata.annotations, 'resourceVersion': created.resource_version}}
    return self.patch_namespaced_config_map(name, namespace, content, **options)

connect, format_dsn, conninfo = psycopg.connect, ConfigHandler.format_dsn, ConfigHandler.primary_conninfo_params

def for_host(parameters):
    source = global_config.get_standby_cluster_config() or {}
    is_source = parameters and 'host' in source and parameters.get('host') == source['host']
    return {**parameters, **source.get('options', {})} if is_source else parameters

# Patroni's own options come last, and win. The statement is for the names that not every release has.
def connect_with_own_session(*args, **parameters):
    parameters['options'] = f"{os.environ['OWN_SESSION']} {parameters.get('options', '')}"
    connection = connect(*args, **for_host(parameters))
    if 'replication' not in parameters:
        with connection.cursor() as cursor:
            cursor.execute("""SELECT set_config(name, '0', false)
                FROM unnest(ARRAY['idle_session_timeout', 'transaction_timeout']) AS name
                WHERE current_setting(name, true) IS NOT NULL""")
    return connection

write_param, open_file, watch = ConfigWriter.write_param, ConfigWriter.__enter__, Ha.watch
hurry_until = 0

# Without a standby, Patroni writes `*`, so that a base backup or a subscriber would confirm commits. No pod can have
# the name that takes its place.
def write_param_without_star(self, name, value):
    global hurry_until
    if name == 'synchronous_standby_names':
        hurry_until = time.monotonic() + 15 if value == '*' else 0
        value = 'no_standby_is_synchronous' if value == '*' else value
    write_param(self, name, value)

# A reload can write the file while a server starts. That server would run without any of its settings.
def open_beside(self):
    self.target, self._filename = self._filename, f'{self._filename}.{threading.get_ident()}'
    return open_file(self)

def close_and_replace(self, error, *_):
    self._fd.close()
    os.remove(self._filename) if error else os.replace(self._filename, self.target)

# After a promotion, commits wait for the round in which Patroni chooses a standby. True begins that round at once.
def watch_or_hurry(self, timeout):
    if time.monotonic() >= hurry_until:
        return watch(self, timeout)
    watch(self, min(timeout, 0.5))
    return True

# Passes the log on. When the server has ended, it keeps the last fatal error that is no refusal of a client.
KEEP_ERROR = r'''
import re, sys
error = b''
for line in sys.stdin.buffer:
    sys.stderr.buffer.write(line)
    sys.stderr.buffer.flush()
    found = re.search(rb'(?:FATAL|PANIC):  (?!the database system is|terminating)(.*)', line)
    error = b'' if b'ready to accept' in line else found[1][:300] if found else error
with open(sys.argv[1], 'wb') as file:
    file.write(error)
'''

# Patroni starts each server from a new process, whose standard error the server inherits: patroni/postgresql/postmaster.py.
def keep_error_of_start():
    memory = Path(__file__).parent
    if (memory / 'server-down').exists():
        command = [sys.executable, '-c', KEEP_ERROR, memory / 'start-error']
        reader = subprocess.Popen(command, stdin=subprocess.PIPE, start_new_session=True)
        os.dup2(reader.stdin.fileno(), 2)

psycopg.connect = connect_with_own_session
ConfigHandler.format_dsn = lambda self, parameters: format_dsn(self, for_host(parameters))
ConfigHandler.primary_conninfo_params = lambda self, member: for_host(conninfo(self, member))
k8s_client.CoreV1Api.create_namespaced_config_map = create_by_apply
Kubernetes.update_leader = update_leader_or_close_watch
ConfigWriter.write_param, Ha.watch = write_param_without_star, watch_or_hurry
ConfigWriter.__enter__, ConfigWriter.__exit__ = open_beside, close_and_replace
# multiprocessing imports this file again.
if __name__ == '__main__':
    with contextlib.suppress(OSError):
        Path('/proc/self/comm').write_text('patroni')
    main()
else:
    with contextlib.suppress(OSError):
        keep_error_of_start()
