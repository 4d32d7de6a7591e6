# A source that is a history of continuous backups. Needs own-members.py.
#
# The two databases cannot ask each other. So the one that gives up does so at once, and leaves its last position and its
# successor in the bucket. It never leads again without a takeover of its own.

class BucketSource:
    # A primary that takes writes archives a segment each minute.
    SILENCE = 75

    def __init__(self, name, history):
        self.name, self.history, self.error = name, history, ''
        self.read_at, self.found, self.moved_at, self.position = 0, None, time.monotonic(), None

    def run(self, *words, **options):
        command = ['sh', LIVE / 'follow-bucket.sh', *words]
        done = subprocess.run(command, stderr=subprocess.PIPE, text=True, check=False, **options)
        if done.returncode:
            self.error = ' '.join(done.stderr.split())[-300:]
        return done

    # Patroni takes a cluster for a standby cluster only if it has one of these.
    def standby_cluster(self):
        fetch = f"sh {LIVE / 'follow-bucket.sh'} get {self.history} %f %p"
        return {'restore_command': fetch if self.history else 'false', 'history': self.history}

    def choose(self):
        self.history = self.history or self.run('choose', stdout=subprocess.PIPE).stdout.strip() or None
        return self.history

    def copy_to(self, folder):
        return self.choose() is not None and self.run('copy', self.history, folder).returncode == 0

    def read(self, pause):
        if time.monotonic() >= self.read_at + pause:
            self.read_at = time.monotonic()
            done = self.choose() and self.run('describe', self.history, stdout=subprocess.PIPE)
            self.found = json.loads(done.stdout) if done and done.returncode == 0 else None
        return self.found

    def hand_over(self, state, own):
        sealed = seal(state, own)
        return sealed if sealed == state or self.run('hand-over', str(own['position'])).returncode == 0 else state

    def take_over(self, wish, state, own, found, is_paused):
        if found and own['position'] in found['handovers']:
            return {'term': state['term'] + 1}, None
        if wish['takeover'] == 'planned':
            return state, 'offer'
        if found and time.time() < found['arrival'] + self.SILENCE:
            return state, 'loss'
        rest = found['end'] - self.position if found else 1
        # The last segment can end within a record.
        is_over = time.monotonic() > self.moved_at + 20 and rest < 2**25 and not is_paused
        return ({'term': state['term'] + 1}, None) if rest <= 0 or is_over else (state, 'rest')

    def step(self, wish, state, server):
        own = describe_members(server, state)
        if server['position'] != self.position or not wish.get('takeover'):
            self.position, self.moved_at = server['position'], time.monotonic()
        if 'source' not in state:
            is_ready = own['stream'] and self.run('can-hand-over').returncode == 0
            return (offer_to(self.name, state['term']), None, None) if is_ready else (state, 'archive', None)
        state = self.hand_over({**state, 'source': self.name}, own)
        found = self.read(0 if wish.get('takeover') else 20)
        if not wish.get('follows'):
            return *self.take_over({'takeover': 'planned', **wish}, state, own, found, server['is_paused']), found and found['end']
        if found is None:
            return state, 'history' if self.history is None else 'source', None
        if server['position'] < found['begin']:
            self.copy_again()
        return state, 'later-history' if found['is_superseded'] else None, min([found['end'], *found['handovers']])

    # The WAL that this server needs has expired. It keeps its data until it has the new copy.
    def copy_again(self):
        print(f'{POD} needs WAL that the bucket no longer has. It restores the newest backup.', flush=True)
        if copy_from(self, Path(f'{DATA}.fresh')):
            discard()
