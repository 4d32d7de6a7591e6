# `member.py prepare` decides whether Patroni may start on this volume, and writes its configuration.
# `member.py update PID` gives the running Patroni the password in the variable replication_password, and the sizes.
# `member.py unlabel` takes the label of the primary off the other pods.
# `member.py leave` holds back the stop of a primary until it has a successor that does not stop too.
#
# Patroni itself never creates a database: which member does is a race, also if others have data. The annotations are
# those of patroni/dcs/kubernetes.py.
#
# Variables: those of prepare.sh, and for `prepare` SETTINGS (Patroni's configuration as JSON).
# Further arguments of `prepare` are parameters, as NAME=VALUE, that replace those in SETTINGS.
# Values: REPLICAS_FILE, SIZES_FILE, PEER_TIMEOUT.

import hashlib, json, os, re, shutil, signal, socket, ssl, string, subprocess, sys, time, urllib.request
from pathlib import Path

#include ../shared/refuse.py

ACCOUNT = Path('/var/run/secrets/kubernetes.io/serviceaccount')
HERE = Path(__file__).parent
POD, FIRST = os.environ['POD_NAME'], os.environ['PRIMARY']
DATA = Path(os.environ['PGDATA'])
CLOSED = Path(f'{DATA}.closed')
WRITTEN = Path(os.environ['PASSFILE']).with_name('patroni.json')
OVERRIDE = WRITTEN.with_name('first')
POSITION = 'cdk8s-stateful/wal-position'
NAMESPACE = (ACCOUNT / 'namespace').read_text()

settings = json.loads(os.environ.get('SETTINGS') or WRITTEN.read_text())
SCOPE = settings['scope']

def bracketed(address):
    return f'[{address}]' if ':' in address else address

def api(path, patch=None):
    host = bracketed(os.environ['KUBERNETES_SERVICE_HOST'])
    request = urllib.request.Request(
        f"https://{host}:{os.environ['KUBERNETES_SERVICE_PORT']}/api/v1/namespaces/{NAMESPACE}/{path}",
        data=patch and json.dumps(patch).encode(), method='PATCH' if patch else 'GET',
        headers={'Authorization': 'Bearer ' + (ACCOUNT / 'token').read_text(), 'Content-Type': 'application/merge-patch+json'})
    context = ssl.create_default_context(cafile=ACCOUNT / 'ca.crt')
    with urllib.request.urlopen(request, timeout=10, context=context) as answer:
        return json.load(answer)

def listed(kind):
    return api(f"{kind}?labelSelector={settings['kubernetes']['scope_label']}%3D{SCOPE}")['items']

def other_pods():
    return [pod for pod in listed('pods') if pod['metadata']['name'] != POD]

def annotation(item, key):
    return item['metadata'].get('annotations', {}).get(key)

def stored(suffix, key):
    return next((annotation(each, key) for each in listed('configmaps') if each['metadata']['name'] == f'{SCOPE}-{suffix}'), None)

# An init container has no probe, so it exits after five minutes: only then does its refusal reach the pod's status.
def wait_until(condition, explain):
    for attempt in range(150):
        if condition():
            return clear_refusal()
        if attempt >= 10:
            explain()
        time.sleep(2)
    sys.exit(1)

def role_of(pod):
    return json.loads(annotation(pod, 'status') or '{}').get('role')

def has_store():
    return stored('config', 'initialize') is not None

# Checks both: the store may still name a primary whose volume is gone, and the pod of a lost node keeps its status.
def has_primary():
    return has_store() and any(role_of(pod) == 'primary' for pod in other_pods())

def other_members():
    pods = {pod['metadata']['name']: pod for pod in other_pods()}
    names = [f'{SCOPE}-{ordinal}' for ordinal in range(int(Path(REPLICAS_FILE).read_text()))]
    return {name: pods.get(name, {'metadata': {}}) for name in names if name != POD}

# A member without data has the position 0, and one that has not said None.
def position_of(pod):
    return '0' if role_of(pod) == 'uninitialized' else annotation(pod, POSITION)

def publish_position(position):
    api(f'pods/{POD}', {'metadata': {'annotations': {POSITION: position}}})

# The timeline and the place of the last WAL record, as text that sorts. Recycled segments have no valid record.
def read_position():
    for segment in sorted((DATA / 'pg_wal').glob('[0-9A-F]' * 24), reverse=True):
        dump = subprocess.run(['pg_waldump', segment], capture_output=True, text=True, errors='replace', check=False)
        records = re.findall(r'^rmgr: .*? lsn: ([0-9A-F]+)/([0-9A-F]+)', dump.stdout, re.M)
        if records:
            return segment.name[:8] + ''.join(half.zfill(8) for half in records[-1])
    return '00'

def silent_members():
    return [name for name, pod in other_members().items() if position_of(pod) is None]

# With equal positions, the lowest name counts as the most recent.
def is_most_recent(own):
    positions = [(position_of(pod), name) for name, pod in other_members().items()]
    return all(position is None or (position, POD) < (own, name) for position, name in positions)

def may_go_first(position):
    return not has_store() and is_most_recent(position) and (not silent_members() or OVERRIDE.exists())

# Without its store, Patroni promotes whichever member starts first. So all compare their WAL, and only the most recent
# one starts before there is a primary.
def await_turn(position):
    def explain():
        silent = ' '.join(silent_members())
        if silent and not has_store() and is_most_recent(position):
            refuse('members-silent', silent=silent, container='prepare', override=OVERRIDE)
        elif position == '0':
            refuse('no-primary-to-copy', labels=f"{settings['kubernetes']['scope_label']}={SCOPE}")

    publish_position(position)
    print('Waiting for a primary, or until all servers have said how far their data go.', flush=True)
    wait_until(lambda: has_primary() or may_go_first(position), explain)
    is_first = may_go_first(position)
    OVERRIDE.unlink(missing_ok=True)
    publish_position(None)
    return is_first

def prepare_data():
    # A closed database has never had a client.
    if CLOSED.exists():
        shutil.rmtree(DATA, ignore_errors=True)
        CLOSED.unlink()
    if (DATA / 'PG_VERSION').exists():
        # fsGroup makes the folder group-writable, which PostgreSQL refuses.
        DATA.chmod(0o700)
        if (DATA / 'patroni.dynamic.json').exists():
            if not has_store():
                await_turn(read_position())
        elif POD != FIRST:
            wait_until(has_primary, lambda: refuse('primary-without-patroni'))
        elif any(Path(f'{DATA}{suffix}').exists() for suffix in ['/recovery.signal', '.copy', '.unchecked.behind']):
            refuse('failover-during-recovery')
            sys.exit(1)
        Path(f'{DATA}.unchecked').unlink(missing_ok=True)
    elif POD == FIRST and await_turn('0'):
        checks = '. "$0"; may_found && may_ignore_archive'
        if subprocess.run(['sh', '-c', checks, HERE / 'library.sh'], check=False).returncode:
            sys.exit(1)
        subprocess.run(['sh', HERE / 'prepare.sh', 'postgres'], check=True)
        CLOSED.unlink()

def store_config(config):
    api(f'configmaps/{SCOPE}-config', {'metadata': {'annotations': {'config': json.dumps(config)}}})

# Patroni reads the shared settings from its configuration only while the store has none.
def share_settings():
    wanted = settings['bootstrap']['dcs']
    wanted['postgresql']['parameters'].update(set_sizes())
    present = json.loads(stored('config', 'config') or 'null')
    if present is not None and present != {**present, **wanted}:
        store_config({**present, **wanted})

def write_settings():
    if not (DATA / 'PG_VERSION').exists():
        del settings['bootstrap']
    server, rest = settings['postgresql'], settings['restapi']
    settings['name'] = POD
    settings['kubernetes']['namespace'] = NAMESPACE
    server['connect_address'] = server['listen'].replace('*', f"{POD}.{os.environ['SERVICE']}")
    # The pod's address, from /etc/hosts. By name, no switchover finds a new pod while DNS has cached the old address.
    rest['connect_address'] = rest['listen'].replace('*', bracketed(socket.getaddrinfo(POD, None)[0][4][0]))
    server['data_dir'] = str(DATA)
    set_password(os.environ['REPLICATION_PASSWORD'].rstrip('\n'))
    save()
    WRITTEN.with_name('pg_service.conf').write_text(f'[peers]\n{PEER_TIMEOUT}\n')

def set_password(password):
    server, rest = settings['postgresql'], settings['restapi']
    for use in 'replication', 'rewind':
        server['authentication'][use]['password'] = password
    # Derived, so that the Secret needs no third key, and this password does not give the data away.
    derived = hashlib.pbkdf2_hmac('sha256', password.encode(), b'patroni', 4096).hex()
    rest['authentication'] = {'username': 'patroni', 'password': derived}

# The parameters that follow the size of the claim. Returns those that Patroni takes only from the store.
def set_sizes():
    sizes = dict(line.split(' = ') for line in Path(SIZES_FILE).read_text().splitlines())
    shared = {name: sizes.pop(name) for name in ['wal_keep_size'] if name in sizes}
    settings['postgresql']['parameters'].update(sizes)
    return shared

def save():
    new = WRITTEN.with_suffix('.new')
    new.write_text(json.dumps(settings))
    new.replace(WRITTEN)

def update(patroni):
    set_password(os.environ['replication_password'])
    shared = set_sizes()
    if settings != json.loads(WRITTEN.read_text()):
        save()
        os.kill(patroni, signal.SIGHUP)
    config = json.loads(stored('config', 'config') or 'null')
    if config and not shared.items() <= config['postgresql']['parameters'].items():
        config['postgresql']['parameters'].update(shared)
        store_config(config)

# Removes the label from a former primary that is cut off or frozen, or the Service would route to both.
def unlabel():
    label = settings['kubernetes']['role_label']
    for pod in other_pods():
        if pod['metadata']['labels'].get(label) == 'primary' and stored('leader', 'leader') == POD:
            api(f"pods/{pod['metadata']['name']}", {'metadata': {'labels': {label: None}}})

# Only the synchronous standby can take over. If a scale-down deletes it with the primary, Patroni picks another.
def await_successor():
    deadline = time.monotonic() + 60
    while stored('leader', 'leader') == POD and time.monotonic() < deadline:
        # The controller deletes the pods within a moment of each other.
        time.sleep(1)
        staying = {pod['metadata']['name'] for pod in other_pods() if 'deletionTimestamp' not in pod['metadata']}
        if not staying or staying & set((stored('sync', 'sync_standby') or '').split(',')):
            return

def set_parameters(assignments):
    shared = settings['bootstrap']['dcs']['postgresql']['parameters']
    for assignment in assignments:
        name, value = assignment.split('=', 1)
        parameters = shared if name in shared else settings['postgresql']['parameters']
        parameters[name] = value

os.umask(0o077)
if sys.argv[1] == 'unlabel':
    unlabel()
elif sys.argv[1] == 'leave':
    await_successor()
elif sys.argv[1] == 'update':
    update(int(sys.argv[2]))
else:
    # PID 1 ignores SIGTERM unless it has a handler.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    set_parameters(sys.argv[2:])
    prepare_data()
    share_settings()
    write_settings()
