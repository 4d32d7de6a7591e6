# Tells `diagnose` and the alerts how far a follower is behind, and what it waits for. Needs store.py.
#
# Values: FOLLOWING_ANNOTATION, STOPPED_SESSION, BEHIND_SESSION, MAX_LAG.

REPORT_FILE = WRITTEN.with_name('follower-refusal')

def explain(awaited, source):
    words = {'source': source.name, 'error': source.error}
    {
        'source': lambda: refuse('follower-source-unreachable', **words),
        'other-data': lambda: refuse('follower-other-data', **words),
        'history': lambda: refuse('follower-history-unknown', **words),
        'later-history': lambda: refuse('follower-history-ended', **words),
        'replay': lambda: refuse('follower-stalled', **words),
        'follower': lambda: refuse('takeover-awaits-follower', **words),
        'archive': lambda: refuse('takeover-awaits-archive', **words),
        'offer': lambda: refuse('takeover-awaits-source', **words),
        'rest': lambda: refuse('takeover-awaits-replay', **words),
        'loss': lambda: refuse('takeover-source-writes', **words),
    }[awaited]()

class Report:
    # Most failovers and takeovers are over by then, in seconds.
    PATIENCE = 30

    def __init__(self):
        self.sessions, self.marks, self.awaited, self.since = {}, [], None, 0
        self.position, self.moved_at, self.published_at = None, 0, None

    # The exporter counts sessions by their name.
    def hold_session(self, name, is_wanted):
        session = self.sessions.get(name)
        is_open = session is not None and session.poll() is None
        if is_wanted and not is_open:
            command = ['sh', '-c', '. "$0"; sql -h "$socket" -U postgres -d postgres', HERE / 'library.sh']
            self.sessions[name] = subprocess.Popen(command, stdin=subprocess.PIPE, env={**os.environ, 'PGAPPNAME': name})
        elif is_open and not is_wanted:
            session.communicate()

    # The time since the source was first seen with WAL that this server has not replayed.
    def lag(self, position, of_source):
        now = time.monotonic()
        if position != self.position:
            self.position, self.moved_at = position, now
        if of_source is not None and (not self.marks or (of_source > self.marks[-1][0] and now > self.marks[-1][1] + 5)):
            self.marks.append((of_source, now))
        self.marks = [mark for mark in self.marks if mark[0] > position]
        return int(now - self.marks[0][1]) if self.marks else 0

    def refuse(self, awaited, source):
        if awaited != self.awaited:
            self.awaited, self.since = awaited, time.monotonic()
        if awaited is None:
            REPORT_FILE.unlink(missing_ok=True)
        elif time.monotonic() > self.since + self.PATIENCE:
            with contextlib.redirect_stderr(io.StringIO()) as text:
                explain(awaited, source)
            # The server goes on, so this is not the reason of its next exit.
            clear_refusal()
            if not REPORT_FILE.exists() or REPORT_FILE.read_text() != text.getvalue():
                REPORT_FILE.write_text(text.getvalue())
                print(text.getvalue(), file=sys.stderr, flush=True)
        self.hold_session(STOPPED_SESSION, REPORT_FILE.exists())

    def publish(self, text):
        api(f'pods/{POD}', {'metadata': {'annotations': {FOLLOWING_ANNOTATION: text}}})
        self.published_at = text and time.monotonic()

    def update(self, awaited, source, position, of_source):
        lag = self.lag(position, of_source)
        is_stalled = lag > MAX_LAG and time.monotonic() > self.moved_at + MAX_LAG
        self.refuse(awaited or ('replay' if is_stalled else None), source)
        self.hold_session(BEHIND_SESSION, lag > MAX_LAG)
        # Without an answer of the source, the time in the annotation shows how old the knowledge is.
        if of_source is not None and (self.published_at is None or time.monotonic() > self.published_at + 20):
            self.publish(f'at={int(time.time())} lag={lag}')

    def withdraw(self):
        self.marks = []
        self.refuse(None, None)
        self.hold_session(BEHIND_SESSION, False)
        if self.published_at is not None:
            self.publish(None)
