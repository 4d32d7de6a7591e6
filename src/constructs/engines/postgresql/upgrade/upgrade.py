# The part of upgrade-patroni.sh that uses the store. When all pods can run both releases, the primary pauses Patroni,
# and upgrades a copy of its data. One atomic change of the store then names the new system identifier and ends the
# pause. Patroni exits on data with another identifier, so no server of the old release is promoted after that.
# Before it, any member can end the pause: the old release then goes on, and the copy is never used.
# The steps follow https://patroni.readthedocs.io/en/latest/existing_data.html#major-upgrade-of-postgresql-version
#
# Variables: VOLUME, OLD_RELEASE, NEW_RELEASE, and those of store.py. Values: those of store.py.

import shutil, signal

#include ../server/store.py

OLD, NEW = os.environ['OLD_RELEASE'], os.environ['NEW_RELEASE']
VOLUME = Path(os.environ['VOLUME'])
UPGRADED = VOLUME / 'upgraded'
# The upgrader changes this annotation every few seconds, and counts as lost after PATIENCE seconds.
HEARTBEAT = 'cdk8s-stateful/upgrade-heartbeat'
PATIENCE = 30
# The state of the store from before the upgrade.
BEFORE = 'cdk8s-stateful/before-upgrade'
# A shared parameter with the pod whose upgrade has failed. await-upgrade.sh reads it, and each new pod removes it.
FAILED = 'upgrade.failed'

class Interrupted(Exception):
    pass

def identifier_of(folder):
    control = folder / 'global/pg_control'
    # The first field of ControlFileData, in each release.
    return str(int.from_bytes(control.read_bytes()[:8], sys.byteorder)) if control.exists() else None

def print_release():
    config = config_map('config')
    identifier = annotation(config, 'initialize')
    if identifier and identifier == identifier_of(UPGRADED):
        print('upgraded')
    elif release_of(config):
        print(release_of(config))
    elif (DATA / 'PG_VERSION').exists():
        print(own_release())
    else:
        print(OLD if identifier else NEW)

def configure(libraries):
    server = settings['postgresql']
    server['data_dir'] = str(DATA)
    if 'shared_preload_libraries' in server['parameters']:
        server['parameters']['shared_preload_libraries'] = libraries
    if not (DATA / 'PG_VERSION').exists():
        settings.pop('bootstrap', None)
    save_settings()

# Changes the store, unless another member or an administrator has ended the pause of this pod.
def edit_while_paused(edit):
    def checked(annotations, shared):
        if annotations.get(UPGRADER) != POD or not shared.get('pause'):
            raise Interrupted('Patroni was resumed')
        edit(annotations, shared)

    edit_config(checked)

def beat():
    edit_while_paused(lambda annotations, _: annotations.update({HEARTBEAT: str(time.time())}))

# Returns whether the condition was met in time.
def wait_for(condition):
    for _ in range(PATIENCE):
        if condition():
            return True
        beat()
        time.sleep(1)
    return False

def begin_pause(annotations, shared):
    annotations.update({UPGRADER: POD, HEARTBEAT: str(time.time())})
    shared['pause'] = True

def give_up(upgrader):
    def edit(annotations, shared):
        if annotations.get(UPGRADER) == upgrader:
            end_pause(annotations, shared)
            shared['postgresql']['parameters'][FAILED] = upgrader

    edit_config(edit)

def is_prepared(name, pod):
    if 'spec' not in pod or 'deletionTimestamp' in pod['metadata']:
        return False
    has_programs = {'name': 'NEW_RELEASE', 'value': NEW} in pod['spec']['containers'][0]['env']
    is_ready = any(each['type'] == 'Ready' and each['status'] == 'True' for each in pod['status'].get('conditions', []))
    return has_programs and is_ready and (name == POD or status_of(pod).get('replication_state') == 'streaming')

def may_upgrade(config):
    shared = json.loads(annotation(config, 'config') or '{"pause": true}')
    if shared.get('pause') or FAILED in shared['postgresql']['parameters'] or stored('leader', 'leader') != POD:
        return False
    if json.loads(annotation(config, BEFORE) or '{}').get('initialize') == annotation(config, 'initialize'):
        refuse('failover-upgrade-taken-back', NAME=SCOPE)
        return False
    return all(is_prepared(name, pod) for name, pod in members().items())

def build(patroni, command):
    process = subprocess.Popen(['sh', HERE / 'upgrade.sh', 'build', *command], start_new_session=True)
    while process.poll() is None:
        try:
            beat()
        except OSError as error:
            print(f'The upgrade cannot use the API server: {error}', flush=True)
        except Interrupted:
            # Patroni needs the old data again. The servers that pg_upgrade has started end with the container.
            os.killpg(process.pid, signal.SIGKILL)
            os.kill(patroni, signal.SIGTERM)
            raise
        time.sleep(1)
    if process.returncode:
        raise Interrupted('see above')

def upgrade(patroni, command):
    edit_config(begin_pause)
    if not wait_for(lambda: all(status_of(pod).get('pause') for pod in members().values())):
        raise Interrupted('a member did not pause')
    if stored('leader', 'leader') != POD:
        raise Interrupted('another member has become the primary')
    history = stored('config', 'history')
    sync = {'leader': POD, 'sync_standby': stored('sync', 'sync_standby')}
    build(patroni, command)

    def commit(annotations, shared):
        if annotations.get('history') != history or stored('leader', 'leader') not in (None, POD):
            raise Interrupted('another member has been promoted')
        old, new = annotations['initialize'], identifier_of(UPGRADED)
        annotations[BEFORE] = json.dumps({'initialize': old, 'history': history, 'sync': sync})
        annotations.update({'initialize': new, 'history': None, RELEASE + old: OLD, RELEASE + new: NEW})
        end_pause(annotations, shared)

    edit_while_paused(commit)

def try_upgrade(patroni, command):
    try:
        upgrade(patroni, command)
    except Interrupted as reason:
        print(f'The upgrade has failed, and release {OLD} goes on: {reason}.', flush=True)
        give_up(POD)
        if identifier_of(UPGRADED) != stored('config', 'initialize'):
            shutil.rmtree(UPGRADED, ignore_errors=True)

def watch(release, patroni, command):
    heartbeat, heard_at = None, time.monotonic()
    while True:
        try:
            config = config_map('config')
            if annotation(config, HEARTBEAT) != heartbeat:
                heartbeat, heard_at = annotation(config, HEARTBEAT), time.monotonic()
            if annotation(config, UPGRADER):
                if time.monotonic() - heard_at > PATIENCE:
                    give_up(annotation(config, UPGRADER))
            elif release_of(config) not in (None, release):
                # Patroni does not exit by itself if this member has no data.
                time.sleep(10)
                return os.kill(patroni, signal.SIGTERM)
            elif release == OLD and may_upgrade(config):
                try_upgrade(patroni, command)
        except OSError as error:
            print(f'The upgrade cannot use the API server: {error}', flush=True)
        time.sleep(2)

def go_back():
    before = json.loads(stored('config', BEFORE) or 'null')
    if not before or identifier_of(VOLUME / 'kept' / OLD) != before['initialize']:
        sys.exit(f'{POD} has no data from before an upgrade. Nothing was done.')

    def edit(annotations, shared):
        begin_pause(annotations, shared)
        annotations.update({'initialize': before['initialize'], 'history': before['history']})

    edit_config(edit)
    # A paused primary gives up its lock for another identifier. That of a lost one runs out.
    wait_for(lambda: not stored('leader', 'leader'))
    store('leader', {'optime': None, 'slots': None})
    store('sync', before['sync'])
    print(f'All servers start again with release {OLD}. Later writes stay in {VOLUME}/kept/{NEW}.', flush=True)
    edit_while_paused(end_pause)

if sys.argv[1] == 'release':
    print_release()
elif sys.argv[1] == 'configure':
    configure(sys.argv[2])
elif sys.argv[1] == 'watch':
    watch(sys.argv[2], int(sys.argv[3]), sys.argv[4:])
else:
    go_back()
