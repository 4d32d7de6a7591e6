# `member.py prepare` decides whether Patroni may start on this volume, and writes its configuration.
# `member.py update PID` gives the running Patroni the parameters, and what follows the Secrets, claim, primary
# and number of servers.
# `member.py strict-mode` only switches synchronous_mode_strict, which `update` does too.
# `member.py lead` takes the label of the primary off the other pods, and notes the major release.
# `member.py leave` holds back the stop of a primary until it has a successor that does not stop too.
# `member.py is-replaceable` succeeds if the database takes writes without this member.
# `member.py resign` gives up the lock and the label of a primary whose processes are stopped.
# `member.py report TEXT` notes a refusal in an annotation of the pod. An empty text removes it.
# `member.py backups TEXT` notes the state of the backups in another annotation.
#
# Patroni itself never creates a database: which member does is a race, also if others have data.
#
# Variables: those of prepare-steps.sh and store.py, and for `update` replication_password.
# Further arguments of `prepare` are parameters, as NAME=VALUE, that replace those in SETTINGS.
# Values: SIZES_FILE, SLOT_LIMIT_FILE, PEER_TIMEOUT, REFUSAL_ANNOTATION, BACKUP_STATE_ANNOTATION, DECLARED_FILE,
# ACCEPTED_FILE, and those of the included files.

import base64, contextlib, hashlib, logging, shutil, signal, socket

#include ../server/store.py
#include ../server/follow-primary.py
#include strict-mode.py

FIRST = os.environ['PRIMARY']
CLOSED = Path(f'{DATA}.closed')
OVERRIDE = WRITTEN.with_name('first')
INITIAL_DATA = Path(REPLICAS_FILE).with_name('initial-data.ini')
# Only a database that follows another, or is followed, has this script.
FOLLOW = Path(REPLICAS_FILE).with_name('follow.py')
POSITION = 'cdk8s-stateful/wal-position'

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
    return status_of(pod).get('role')

def has_store():
    return stored('config', 'initialize') is not None

# Checks both: the store may still name a primary whose volume is gone, and the pod of a lost node keeps its status.
def has_primary():
    return has_store() and any(role_of(pod) in ('primary', 'standby_leader') for pod in other_pods())

def other_members():
    return {name: pod for name, pod in members().items() if name != POD}

# A member without data has the position 0, and one that has not said None.
def position_of(pod):
    return '0' if role_of(pod) == 'uninitialized' else annotation(pod, POSITION)

def publish_position(position):
    api(f'pods/{POD}', {'metadata': {'annotations': {POSITION: position}}})

# Release, timeline and place of the last WAL record, as text that sorts. Recycled segments have no valid one.
def read_position():
    for segment in sorted((DATA / 'pg_wal').glob('[0-9A-F]' * 24), reverse=True):
        dump = subprocess.run(['pg_waldump', segment], capture_output=True, text=True, errors='replace', check=False)
        records = re.findall(r'^rmgr: .*? lsn: ([0-9A-F]+)/([0-9A-F]+)', dump.stdout, re.M)
        if records:
            return own_release() + segment.name[:8] + ''.join(half.zfill(8) for half in records[-1])
    return '00'

def silent_members():
    return [name for name, pod in other_members().items() if position_of(pod) is None]

# With equal positions, the lowest name counts as the most recent.
def is_most_recent(own):
    positions = [(position_of(pod), name) for name, pod in other_members().items()]
    return all(position is None or (position, POD) < (own, name) for position, name in positions)

def may_go_first(position):
    return not has_store() and is_most_recent(position) and (not silent_members() or OVERRIDE.exists())

# The servers have a bootstrap marker, and it was not written yet: see may-found.sh.
def is_new_database():
    return Path('/etc/founding').exists() and not os.environ.get('FOUNDED_AT') and not has_store()

# The other pods of a new database may still wait for a node or an image, which is no fault for ten minutes.
def await_new_members():
    print('Starting. This server waits until the other pods run.', flush=True)
    for _ in range(300):
        if not silent_members() or has_store() or OVERRIDE.exists():
            return
        time.sleep(2)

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
    if position == '0' and is_new_database():
        await_new_members()
    print('Waiting for a primary, or until all servers have said how far their data go.', flush=True)
    wait_until(lambda: has_primary() or may_go_first(position), explain)
    is_first = may_go_first(position)
    OVERRIDE.unlink(missing_ok=True)
    publish_position(None)
    return is_first

def run_function(command):
    run_or_exit('sh', '-c', f'. "$0"; {command}', HERE / 'library.sh')

def run_or_exit(*command, **options):
    done = subprocess.run(command, check=False, **options)
    return sys.exit(1) if done.returncode else done.stdout

def follows():
    return 'standby_cluster' in settings['bootstrap']['dcs']

def is_standby_cluster():
    return 'standby_cluster' in read_shared()

# Returns whether there are data now. Only a database with continuous backups has the script.
def restore():
    if follows():
        run_or_exit(sys.executable, FOLLOW, 'copy')
    elif (HERE / 'restore.sh').exists():
        run_or_exit('sh', HERE / 'restore.sh')
    return (DATA / 'PG_VERSION').exists()

# Patroni would report a missing primary, for as long as the restore takes.
def await_restore():
    publish_position('0')
    print(f'Waiting for a primary. If there is none yet, the log of {FIRST} shows how far the restore is.', flush=True)
    while not has_store():
        time.sleep(2)
    publish_position(None)

def prepare_data():
    release = release_of(config_map('config'))
    if release:
        run_function(f'keep_other_releases {int(release)}')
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
    elif POD != FIRST:
        if INITIAL_DATA.exists() or follows():
            await_restore()
    # In a standby cluster, Patroni copies the leader or the source.
    elif not is_standby_cluster() and await_turn('0') and not restore():
        run_function('may_found')
        subprocess.run(['sh', HERE / 'prepare.sh', 'postgres'], check=True)

# Patroni reads the shared settings from its configuration only while the store has none.
def share_settings():
    wanted = settings['bootstrap']['dcs']
    wanted['postgresql']['parameters'].update(set_sizes())

    def edit(annotations, shared):
        # Only follow.py changes the role of a running database.
        shared.update({key: value for key, value in wanted.items() if key not in ('standby_cluster', 'takeover')})
        # The last pod of this name has ended during an upgrade.
        if annotations.get(UPGRADER) == POD:
            end_pause(annotations, shared)

    edit_config(edit)
    # Only for a new store: the start of a pod must not end the choice of an administrator.
    wanted[STRICT] = 'strict_from' in settings and wants_strict_mode(Path(REPLICAS_FILE).read_text())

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
    follow_primary()
    save_settings()
    WRITTEN.with_name('pg_service.conf').write_text(f'[peers]\n{PEER_TIMEOUT}\n')

def set_password(password):
    server, rest = settings['postgresql'], settings['restapi']
    for use in 'replication', 'rewind':
        server['authentication'][use]['password'] = password
    # Derived, so that the Secret needs no third key, and this password does not give the data away.
    derived = hashlib.pbkdf2_hmac('sha256', password.encode(), b'patroni', 4096).hex()
    rest['authentication'] = {'username': 'patroni', 'password': derived}

def read_sizes(file):
    lines = Path(file).read_text().splitlines() if Path(file).exists() else []
    return dict(line.split(' = ') for line in lines)

# The parameters that follow the size of the claim. Returns those that Patroni takes only from the store.
def set_sizes():
    sizes = read_sizes(SIZES_FILE)
    # From PostgreSQL 18 on, a new volume lacks the parent of DATA too.
    folder = next(parent for parent in DATA.parents if parent.exists())
    # The file has the limit for the size that the volume can reach. A file system takes up to a tenth for itself.
    third = shutil.disk_usage(folder).total // 3 // 2**20
    if int(sizes.get('max_slot_wal_keep_size', '0MB')[:-2]) > 1.2 * third:
        sizes['max_slot_wal_keep_size'] = f'{third}MB'
    # On a volume with less room, slot-limit.sh has the lower limit. All values are in MB.
    for name, limit in read_sizes(SLOT_LIMIT_FILE).items():
        if name in sizes:
            sizes[name] = min(sizes[name], limit, key=lambda size: int(size[:-2]))
    shared = {name: sizes.pop(name) for name in ['wal_keep_size'] if name in sizes}
    settings['postgresql']['parameters'].update(sizes)
    return shared

def read_parameters(file):
    text = Path(file).read_text(encoding='utf-8') if Path(file).exists() else ''
    return {name: re.sub(r"(['\\])\1", r'\1', value) for name, value in re.findall(r"(?m)^(\w+) = '(.*)'$", text)}

# Patroni knows fewer spellings than PostgreSQL, and leaves such a parameter out with only a line in its log.
def unknown_to_patroni(assignments):
    if not assignments:
        return []
    # The user's image may have Patroni in another Python, or a release with other arguments.
    with contextlib.suppress(ImportError, TypeError):
        from patroni.postgresql.validator import transform_postgresql_parameter_value as transform

        logging.disable()
        version = int(re.search(r'\d+', subprocess.check_output(['postgres', '-V'], text=True))[0]) * 10000
        return [name for name, value in assignments if transform(version, name, value, {name}) is None]
    return []

# Sets the user's parameters that need no restart. `replaced`, which Patroni ignores, has the values to which removed
# ones return. Call it before set_sizes, because such a value can be an outdated size.
def set_reloadable_parameters():
    if read_parameters(DECLARED_FILE) or Path(ACCEPTED_FILE).exists():
        changed = read_parameters(DECLARED_FILE).items() - read_parameters(ACCEPTED_FILE).items()
        environment = {**os.environ, 'UNKNOWN_TO_PATRONI': ' '.join(unknown_to_patroni(changed))}
        subprocess.run(['sh', HERE / 'patroni.sh', 'parameters'], env=environment, check=False)
    server = settings['postgresql']
    restored = {**server['parameters'], **settings.get('replaced', {})}
    defaults = {name: value for name, value in restored.items() if value is not None}
    accepted = read_parameters(ACCEPTED_FILE)
    settings['replaced'] = {name: defaults.get(name) for name in accepted}
    server['parameters'] = {**defaults, **accepted}

# Patroni handles the signal only once its API listens.
def reload(patroni):
    port = int(settings['restapi']['listen'].split(':')[-1])
    while True:
        try:
            socket.create_connection(('localhost', port)).close()
            return os.kill(patroni, signal.SIGHUP)
        except ConnectionRefusedError:
            time.sleep(1)

# Patroni shares the CPU of this container with all sessions, and loses its lock if it gets too little. New sessions
# inherit the priority of the postmaster. It has no effect on the share of the container.
def lower_priority_of_sessions():
    processes = query("""SELECT split_part(pg_read_file('postmaster.pid'), chr(10), 1)::int UNION ALL
        SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend' AND client_addr IS NOT NULL""")
    for process in processes:
        with contextlib.suppress(OSError):
            os.setpriority(os.PRIO_PROCESS, int(process), 19)

def update(patroni):
    lower_priority_of_sessions()
    set_password(os.environ['replication_password'])
    set_reloadable_parameters()
    sizes = set_sizes()
    follow_primary()
    if syncs_slots():
        maintain_slots()
    is_changed = settings != json.loads(WRITTEN.read_text())
    if is_changed:
        save_settings()
        reload(patroni)
    edit_config(lambda _, shared: shared['postgresql']['parameters'].update(sizes))
    keep_strict_mode()
    if 'certfile' in settings['restapi']:
        # Patroni looks for a renewed certificate only in a round without other changes: reload_config in __main__.py.
        time.sleep(12 if is_changed else 0)
        reload(patroni)

# Removes the label from a former primary that is cut off or frozen, or the Service would route to both.
def unlabel():
    label = settings['kubernetes']['role_label']
    for pod in other_pods():
        if pod['metadata']['labels'].get(label) == 'primary' and stored('leader', 'leader') == POD:
            api(f"pods/{pod['metadata']['name']}", {'metadata': {'labels': {label: None}}})

def record_release():
    identifiers = query('SELECT system_identifier FROM pg_control_system()')
    if not identifiers:
        sys.exit('The server does not answer yet.')
    store('config', {RELEASE + identifiers[0]: own_release()})

# Only the synchronous standby can take over. If a scale-down deletes it with the primary, Patroni picks another.
def await_successor():
    deadline = time.monotonic() + (0 if is_standby_cluster() else 60)
    while stored('leader', 'leader') == POD and time.monotonic() < deadline:
        # The controller deletes the pods within a moment of each other.
        time.sleep(1)
        staying = {pod['metadata']['name'] for pod in other_pods() if 'deletionTimestamp' not in pod['metadata']}
        successors = staying & set((stored('sync', 'sync_standby') or '').split(','))
        if not staying or any(has_all_slots(successor) for successor in successors):
            return

# Not by its readiness: a standby is not ready while its primary sends nothing.
def can_take_over(pod):
    return status_of(pod).get('state') == 'running' and '(volume-stalled)' not in (annotation(pod, REFUSAL_ANNOTATION) or '')

# A paused Patroni promotes nobody.
def is_replaceable():
    if stored('leader', 'leader') != POD:
        return True
    if read_shared().get('pause'):
        return False
    standbys = (stored('sync', 'sync_standby') or '').split(',')
    return any(pod['metadata']['name'] in standbys and can_take_over(pod) for pod in other_pods())

# The lock would expire by itself, but only after `ttl`.
def resign():
    metadata = config_map('leader')['metadata']
    if metadata.get('annotations', {}).get('leader') == POD and is_replaceable():
        patch = {'annotations': {'leader': None}, 'resourceVersion': metadata['resourceVersion']}
        api(f'configmaps/{SCOPE}-leader', {'metadata': patch})
    api(f'pods/{POD}', {'metadata': {'labels': {settings['kubernetes']['role_label']: None}}})

def set_parameters(assignments):
    shared = settings['bootstrap']['dcs']['postgresql']['parameters']
    for assignment in assignments:
        name, value = assignment.split('=', 1)
        parameters = shared if name in shared else settings['postgresql']['parameters']
        parameters[name] = value

def prepare():
    # PID 1 ignores SIGTERM unless it has a handler.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    set_parameters(sys.argv[2:])
    try:
        if FOLLOW.exists():
            settings['bootstrap']['dcs'].update(json.loads(run_or_exit(sys.executable, FOLLOW, 'settings', stdout=subprocess.PIPE)))
        prepare_data()
        set_reloadable_parameters()
        share_settings()
        write_settings()
    except urllib.error.HTTPError as error:
        if error.code != 403:
            raise
        claims = json.loads(base64.urlsafe_b64decode((ACCOUNT / 'token').read_text().split('.')[1] + '=='))
        refuse('rights-missing', scope=SCOPE, account=claims['sub'].split(':', 2)[2])
        sys.exit(1)

if sys.argv[1] == 'lead':
    unlabel()
    record_release()
elif sys.argv[1] == 'leave':
    await_successor()
elif sys.argv[1] == 'is-replaceable':
    sys.exit(not is_replaceable())
elif sys.argv[1] == 'resign':
    resign()
elif sys.argv[1] == 'report':
    api(f'pods/{POD}', {'metadata': {'annotations': {REFUSAL_ANNOTATION: sys.argv[2] or None}}})
elif sys.argv[1] == 'backups':
    api(f'pods/{POD}', {'metadata': {'annotations': {BACKUP_STATE_ANNOTATION: sys.argv[2]}}})
elif sys.argv[1] == 'strict-mode':
    keep_strict_mode()
elif sys.argv[1] == 'update':
    update(int(sys.argv[2]))
else:
    prepare()
