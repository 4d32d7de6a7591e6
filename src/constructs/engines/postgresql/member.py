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

import hashlib, json, os, shutil, signal, socket, ssl, subprocess, sys, time, urllib.request
from pathlib import Path

ACCOUNT = Path('/var/run/secrets/kubernetes.io/serviceaccount')
HERE = Path(__file__).parent
POD, FIRST = os.environ['POD_NAME'], os.environ['PRIMARY']
DATA = Path(os.environ['PGDATA'])
CLOSED = Path(f'{DATA}.closed')
WRITTEN = Path(os.environ['PASSFILE']).with_name('patroni.json')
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

def wait_until(condition, message):
    if not condition():
        print(message, flush=True)
        while not condition():
            time.sleep(2)

def role_of(pod):
    return json.loads(annotation(pod, 'status') or '{}').get('role')

# Checks the pods: the store may still name a primary whose volume is gone.
def has_primary():
    return any(role_of(pod) == 'primary' for pod in other_pods())

# Whether no database exists: the store names none, and all other scheduled pods report `uninitialized`.
def is_new():
    if stored('config', 'initialize') is not None:
        return False
    roles = [role_of(pod) for pod in other_pods() if pod['spec'].get('nodeName')]
    return set(roles) == {'uninitialized'} or (not roles and Path(REPLICAS_FILE).read_text() == '1')

def prepare_data():
    # A closed database has never had a client.
    if CLOSED.exists():
        shutil.rmtree(DATA, ignore_errors=True)
        CLOSED.unlink()
    if (DATA / 'PG_VERSION').exists():
        # fsGroup makes the folder group-writable, which PostgreSQL refuses.
        DATA.chmod(0o700)
        if (DATA / 'patroni.dynamic.json').exists():
            return
        if POD != FIRST:
            wait_until(has_primary, (
                f'This server was a standby of {FIRST}, and waits until that one runs Patroni: now it would become a second primary. '
                f'If {FIRST} still runs without Patroni, stop it, which stops the database for a minute: kubectl delete pod {FIRST}'))
        elif (DATA / 'recovery.signal').exists() or Path(f'{DATA}.copy').exists():
            sys.exit('This server has not finished its recovery. Remove failover until it is the primary again.')
    elif POD == FIRST:
        wait_until(lambda: has_primary() or is_new(), (
            'This server has no data. It waits for a primary to copy, or until the other servers say that they have no data either. '
            f"If all volumes were deleted on purpose: kubectl delete configmap,pod -l {settings['kubernetes']['scope_label']}={SCOPE}"))
        if is_new():
            subprocess.run(['sh', HERE / 'prepare.sh', 'postgres'], check=True)
            CLOSED.unlink(missing_ok=True)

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
