# The facts that the leader collects about the members of its own database. Needs store.py and follow-primary.py.

# The parameter by which each server shows the state that its Patroni has read.
PARAMETER = 'cdk8s_stateful.takeover'

FACTS = f"""SELECT json_build_object('is_primary', NOT pg_is_in_recovery(),
    'identifier', (SELECT system_identifier::text FROM pg_control_system()),
    'position', CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_flush_lsn() END - '0/0',
    'is_paused', CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END,
    'is_receiving', EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'),
    'state', nullif(current_setting('{PARAMETER}', true), '')::json,
    'standbys', (SELECT json_object_agg(application_name, replay_lsn - '0/0') FROM pg_stat_replication WHERE state = 'streaming'))::jsonb"""

def facts_in(rows):
    facts = json.loads(rows[0]) if rows else None
    return facts and {**facts, 'state': facts['state'] or NO_STATE, 'standbys': facts['standbys'] or {}}

# Each database that takes writes notes its term in its data, so each copy of them has it too. Timelines cannot tell: a
# lost primary that has returned may have used the same number.
TERM_FILE = DATA / 'cdk8s-stateful-term'

def term_of_data():
    return int(TERM_FILE.read_text() or 0) if TERM_FILE.exists() else 0

def is_outdated(state):
    return (DATA / 'postmaster.pid').exists() and term_of_data() < state.get('needs_term', 0)

def is_fenced(facts, state):
    return facts is not None and not facts['is_primary'] and facts['state']['term'] == state['term']

# The `own` of takeover.py. A standby streams only when it has replayed all WAL of its volume.
def describe_members(server, state):
    others = {pod['metadata']['name'] for pod in other_pods()} | set(member_names()) - {POD}
    stream = others <= set(server['standbys'])
    is_level = stream and all(server['standbys'][name] == server['position'] for name in others)
    is_sealing = is_level and state.get('offer') and 'position' not in state and is_fenced(server, state)
    are_fenced = is_sealing and all(is_fenced(facts_in(query(FACTS, name)), state) for name in others)
    return {
        'name': f'{NAMESPACE}/{SCOPE}',
        'stream': stream,
        'position': server['position'] if is_level else None,
        'fenced_term': state['term'] if are_fenced else None,
    }
