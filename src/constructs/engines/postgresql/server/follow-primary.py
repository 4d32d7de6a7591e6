# The settings of a member that depend on which pod is the primary. Needs store.py.
#
# Variables: SERVICE, PRIMARY_CONNECTION. Values: ZONE_FILE, ZONE_LABEL, CERTIFICATES_VOLUME.

ZONE = 'cdk8s-stateful/zone'

# Returns the rows, or none if the server does not answer.
def query(statement, peer=None):
    server = settings['postgresql']
    connection = f"host={server['parameters']['unix_socket_directories'].split(',')[0]} user=postgres"
    environment = {**os.environ, 'PGDATABASE': 'postgres', 'PGCONNECT_TIMEOUT': '5'}
    if peer:
        connection = f"{os.environ['PRIMARY_CONNECTION']} host={peer}.{os.environ['SERVICE']}"
        environment['PGPASSWORD'] = server['authentication']['replication']['password']
    command = ['sh', '-c', '. "$0"; sql "$@"', HERE / 'library.sh', '-d', connection, '-c', statement]
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=False).stdout.splitlines()

# Kubernetes 1.35 and later copies the label of the node to its pods.
def zone_of(pod):
    return annotation(pod, ZONE) or pod['metadata'].get('labels', {}).get(ZONE_LABEL)

def certificate_of(pod):
    volumes = pod['spec']['volumes']
    return [volume.get('secret', {}).get('secretName') for volume in volumes if volume['name'] == CERTIFICATES_VOLUME]

def follow_primary():
    if Path(ZONE_FILE).exists():
        api(f'pods/{POD}', {'metadata': {'annotations': {ZONE: Path(ZONE_FILE).read_text().strip()}}})
    pods = {pod['metadata']['name']: pod for pod in listed('pods')}
    primary = pods.get(stored('leader', 'leader'))
    if not primary:
        return
    # The standby with the highest priority becomes synchronous: _ReplicaList in patroni/postgresql/sync.py.
    if zone_of(pods[POD]):
        settings['tags'] = {'sync_priority': 1 if zone_of(pods[POD]) == zone_of(primary) else 2}
    # A rollout that adds or replaces the certificate may reach the primary last. The API server says so, not the peer itself.
    if 'certfile' in settings['restapi']:
        for use in 'replication', 'rewind':
            login = settings['postgresql']['authentication'][use]
            login['sslmode'] = 'verify-full' if certificate_of(primary) == certificate_of(pods[POD]) else 'prefer'

# PostgreSQL copies the logical slots that have `failover` to the standbys:
# https://www.postgresql.org/docs/current/logical-replication-failover.html
def syncs_slots():
    return settings['postgresql']['parameters'].get('sync_replication_slots') == 'on'

def maintain_slots():
    # A subscriber must get no change that the next primary lacks.
    standbys = ''.join(query('SHOW synchronous_standby_names'))
    slots = ','.join(re.findall(f'{SCOPE}-[0-9]+', standbys)).replace('-', '_')
    settings['postgresql']['parameters']['synchronized_standby_slots'] = slots
    # The slot of a former primary blocks the copy with its name.
    query("""SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active
        AND failover AND NOT synced AND EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')""")

# The copy of a slot is temporary until its subscriber has passed a later snapshot of the running transactions.
def has_all_slots(standby):
    if not syncs_slots():
        return True
    query('SELECT pg_log_standby_snapshot()')
    usable = """SELECT slot_name FROM pg_replication_slots
        WHERE failover AND NOT temporary AND invalidation_reason IS NULL"""
    return set(query(usable)) <= set(query(f'{usable} AND synced', standby))
