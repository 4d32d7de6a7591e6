# Lets a database follow another, as a standby cluster of Patroni: https://patroni.readthedocs.io/en/latest/standby_cluster.html
#
# `follow.py settings` prints the shared settings with which a new follower begins.
# `follow.py copy` fills the empty data directory from the source.
# `follow.py discard` deletes the data of a running member, so that Patroni fills the directory again.
# `follow.py watch` takes the steps of a takeover on the leader, and reports. It ends when its own text changes.
#
# It is not pinned, and reads what the program wants from the StatefulSet. So neither a first follower nor a takeover
# restarts a server, and a merge takes effect at once.
#
# Values: PINNED, CERTIFICATES, FOLLOWS_ANNOTATION, and the values of the included files.

import contextlib, io, shutil

#include ../server/store.py
#include ../server/follow-primary.py
#include takeover.py
#include own-members.py
#include database-source.py
#include bucket-source.py
#include report.py

LIVE, HERE = HERE, Path(PINNED)
CACHE = 'patroni.dynamic.json'

def read_wish():
    text = annotation(api(f'statefulsets/{SCOPE}', group='apis/apps/v1'), FOLLOWS_ANNOTATION) or ''
    wish = dict(line.split('=', 1) for line in text.splitlines() if '=' in line)
    wish['source'] = f"{wish.get('namespace', NAMESPACE)}/{wish['database']}" if 'database' in wish else wish.get('place')
    return {**wish, 'follows': None if 'takeover' in wish else wish['source']}

# The standby cluster decides, in case somebody has promoted it with patronictl.
def state_in(shared):
    state = shared.get('takeover', NO_STATE)
    return state if 'standby_cluster' in shared else {'term': state['term']}

# Without a source in the program, it is the one that the database has followed.
def find_source(wish, shared, known=None):
    standby, earlier = shared.get('standby_cluster', {}), state_in(shared).get('source')
    name = wish['follows'] or (earlier and (wish['source'] or earlier))
    if name is None:
        return None
    if '://' not in name:
        is_encrypted = 'plain' not in wish if wish['follows'] else 'channel_binding' in standby.get('options', {})
        is_known = known and known.name == name and known.is_encrypted == is_encrypted
        return known if is_known else DatabaseSource(name, is_encrypted)
    history = wish.get('history') or (standby.get('history') if name == earlier else None)
    return known if known and known.name == name and history in (None, known.history) else BucketSource(name, history)

def write_state(shared, state, source, wish):
    shared['takeover'] = state
    parameters = shared.setdefault('postgresql', {}).setdefault('parameters', {})
    parameters[PARAMETER] = json.dumps(state)
    if 'certificates' in wish:
        parameters['ssl_ca_file'] = f'{CERTIFICATES}/ca.crt'
    if 'source' in state:
        shared['standby_cluster'] = {**source.standby_cluster(), 'create_replica_methods': ['copy', 'source']}
    else:
        shared.pop('standby_cluster', None)

# The source's copy of its shared settings would make a primary of this member.
def copy_from(source, target):
    new = Path(f'{DATA}.copying')
    shutil.rmtree(new, ignore_errors=True)
    new.parent.mkdir(parents=True, exist_ok=True)
    if not source.copy_to(new):
        shutil.rmtree(new, ignore_errors=True)
        return False
    (new / CACHE).unlink(missing_ok=True)
    (new / 'standby.signal').touch()
    new.chmod(0o700)
    subprocess.run(['sync', '-f', new], check=True)
    shutil.rmtree(target, ignore_errors=True)
    new.rename(target)
    return True

def discard():
    old = Path(f'{DATA}.outdated')
    shutil.rmtree(old, ignore_errors=True)
    DATA.rename(old)
    subprocess.run(['sh', '-c', '. "$0"; pg_ctl stop -m immediate -D "$1"', HERE / 'library.sh', old], check=False)
    shutil.rmtree(old)

# An init container has no probe, so it exits after five minutes: only then does its refusal reach the pod's status.
def repeat(attempt, awaited, source):
    deadline = time.monotonic() + 300
    while not attempt():
        explain(awaited, source)
        if time.monotonic() > deadline:
            sys.exit(1)
        time.sleep(5)
    clear_refusal()

def copy():
    source = find_source(read_wish(), read_shared())
    print(f'Copying {source.name}.', flush=True)
    repeat(lambda: copy_from(source, DATA), 'source', source)

# A lost primary that returns must not take a single write.
def step_aside_before_start(wish, source):
    def edit(annotations, shared):
        state = state_in(shared)
        if 'source' not in state and (aside := step_aside(wish, state, source.ask_leader(annotations.get('initialize')))):
            write_state(shared, aside, source, wish)

    edit_config(edit)

def print_settings():
    wish, shared = read_wish(), {}
    if wish['follows']:
        source = find_source(wish, {})
        # A restored backup needs the WAL of its history before any member can lead.
        if 'place' in wish and POD == os.environ['PRIMARY'] and not read_shared():
            repeat(source.choose, 'history', source)
        if 'database' in wish:
            step_aside_before_start(wish, source)
        write_state(shared, {'term': 0, 'source': wish['follows']}, source, wish)
        del shared['postgresql']
    elif 'takeover' in wish and not read_shared() and not (DATA / CACHE).exists():
        refuse('takeover-without-data')
        sys.exit(1)
    print(json.dumps(shared))

# A follower of a bucket has the passwords of its source, and does not know them. So its members log in to each other
# with their certificate. libpq reads this file for each connection.
def offer_certificate():
    file = WRITTEN.with_name('pg_service.conf')
    if 'sslcert' not in file.read_text():
        with file.open('a') as service:
            service.write(f'sslcert={CERTIFICATES}/tls.crt\nsslkey={CERTIFICATES}/tls.key\n')

# pg_rewind brings the file of the source. Patroni reads it if the store is lost, and the other scripts do too.
def repair_cache(shared):
    with contextlib.suppress(FileNotFoundError):
        cache, new = DATA / CACHE, DATA / f'{CACHE}.new'
        is_wrong = not cache.exists() or ('"standby_cluster"' in cache.read_text()) != ('standby_cluster' in shared)
        if is_wrong and (DATA / 'postmaster.pid').exists():
            new.write_text(json.dumps(shared))
            new.replace(cache)

# Patroni first gets the time to rewind.
def keep_term(state, source):
    if 'source' not in state and state['term'] != term_of_data() and (DATA / 'postmaster.pid').exists():
        TERM_FILE.write_text(str(state['term']))
    elif is_outdated(state):
        time.sleep(30)
        if is_outdated(state) and copy_from(source, Path(f'{DATA}.fresh')):
            print(f'{POD} replaces its data by a copy of {source.name}.', flush=True)
            discard()

# Returns whether a takeover is under way.
def lead(wish, shared, source, report):
    state = earlier = state_in(shared)
    server = source and facts_in(query(FACTS))
    if server:
        state, awaited, of_source = source.step(wish, state, server)
        report.update(awaited, source, server['position'], of_source if 'source' in state else None)
    elif source is None:
        report.withdraw()
    if state != earlier:
        print(f'The state of the takeover is now {json.dumps(state)}.', flush=True)

    def edit(_, latest):
        if state_in(latest) == earlier:
            write_state(latest, state, source, wish)

    edit_config(edit)
    return source is not None and (state.get('offer', False) or bool(wish['follows']) != ('source' in state))

def watch():
    global settings
    text, source, report, wished = Path(__file__).read_bytes(), None, Report(), None
    while Path(__file__).exists() and Path(__file__).read_bytes() == text:
        is_urgent = False
        try:
            settings = json.loads(WRITTEN.read_text())
            wish, shared = read_wish(), read_shared()
            if 'certificates' in wish:
                offer_certificate()
            if shared:
                repair_cache(shared)
            # The times that a source has measured count only for one wish.
            source, wished = find_source(wish, shared, source if wish == wished else None), wish
            is_leader = shared and stored('leader', 'leader') == POD
            if is_leader:
                is_urgent = lead(wish, shared, source, report) and not REPORT_FILE.exists()
            else:
                report.withdraw()
            if shared:
                keep_term(state_in(shared), source)
            source = source if is_leader else None
        except OSError as error:
            print(f'follow.py tries again: {error}', file=sys.stderr, flush=True)
            time.sleep(10)
        time.sleep(0.5 if is_urgent else 3)
    report.withdraw()

{'settings': print_settings, 'copy': copy, 'discard': discard, 'watch': watch}[sys.argv[1]]()
