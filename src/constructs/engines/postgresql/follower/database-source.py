# A source that is a running database. Needs own-members.py.
#
# Values: PORT, PEER_TIMEOUT.

class DatabaseSource:
    # Longer than a failover of the source, in seconds.
    SILENCE = 30

    def __init__(self, name, is_encrypted):
        self.name, self.is_encrypted, self.error, self.alive_at = name, is_encrypted, '', time.monotonic()

    def host(self, service):
        namespace, name = self.name.split('/')
        return f'{name}-{service}.{namespace}.svc'

    # Channel binding proves that the server knows the password, so the follower needs no CA of its source. With the
    # name of its pod, the follower could be taken for the synchronous standby of a source with the same name.
    def options(self):
        encryption = {'sslmode': 'require', 'channel_binding': 'require'} if self.is_encrypted else {'sslmode': 'prefer'}
        return {**encryption, 'sslrootcert': 'none', 'application_name': 'follower'}

    # It names no slot, so the source keeps no WAL for a follower.
    def standby_cluster(self):
        return {'host': self.host('read-write'), 'port': PORT, 'options': self.options()}

    def run(self, command, service, **options):
        words = {'host': self.host(service), 'port': PORT, 'user': 'replicator', 'dbname': 'postgres', 'connect_timeout': 3}
        connection = ' '.join(f'{key}={value}' for key, value in {**words, **self.options()}.items())
        password = os.environ.get('REPLICATION_PASSWORD') or settings['postgresql']['authentication']['replication']['password']
        environment = {**os.environ, 'PGPASSWORD': password.rstrip('\n')}
        line = ['sh', '-c', '. "$0"; "$@"', HERE / 'library.sh', *command, '-d', f'{connection} {PEER_TIMEOUT}']
        done = subprocess.run(line, env=environment, stderr=subprocess.PIPE, text=True, check=False, **options)
        if done.returncode:
            self.error = ' '.join(done.stderr.split())[:300]
        return done

    def ask(self, service):
        return facts_in(self.run(['sql', '-c', FACTS], service, stdout=subprocess.PIPE).stdout.splitlines())

    def copy_to(self, folder):
        command = ['pg_basebackup', '-w', '-D', folder, '--wal-method=stream', '--checkpoint=fast']
        return self.run(command, 'read-write').returncode == 0

    # Any server that answers could become the primary, unless it is of a standby cluster.
    def is_lost(self):
        if self.run(['is_accepting'], 'read-only').returncode < 2 and 'source' not in (self.ask('read-only') or {}).get('state', {}):
            self.alive_at = time.monotonic()
        return time.monotonic() > self.alive_at + self.SILENCE

    def ask_leader(self, identifier):
        peer = self.ask('read-write')
        return peer and {**peer, 'has_same_data': peer['identifier'] == identifier}

    # Returns the next state, what it waits for, and how far the WAL of the source goes.
    def step(self, wish, state, server):
        if is_outdated(state):
            return state, 'replay', None
        peer = self.ask_leader(server['identifier'])
        if peer:
            peer['is_caught_up'] = peer['is_receiving'] and server['position'] - peer['position'] < 2**26
        is_after_loss = wish.get('takeover') == 'after-loss'
        own = {**describe_members(server, state), 'is_source_lost': is_after_loss and self.is_lost()}
        state, awaited = decide(wish, state, own, peer)
        if wish.get('follows') and awaited is None:
            awaited = 'source' if peer is None else None if peer['has_same_data'] else 'other-data'
        return state, awaited, peer['position'] if peer and peer['has_same_data'] else None
