# Keeps Patroni's synchronous_mode_strict, with which commits wait while no standby is synchronous. The pod template
# cannot have its value, because another number of servers restarts none. Needs store.py and follow-primary.py.
#
# Values: REPLICAS_FILE.

STRICT = 'synchronous_mode_strict'

def wants_strict_mode(replicas):
    return int(replicas) >= settings['strict_from']

# After a scale-down, commits would wait until the kubelet has updated the file, which can take 90 seconds.
def declared_replicas():
    file = Path(REPLICAS_FILE)
    found = api(f'configmaps?fieldSelector=metadata.name%3D{SCOPE}-configuration')['items']
    return (found[0].get('data', {}).get(file.name) if found else None) or file.read_text()

# The mode comes on only while a standby is synchronous, so that step never stops the writes. Until then, the primary of
# a database that grows goes on alone, and so does one whose administrator has switched the mode off.
def keep_strict_mode():
    # A container that restarts before its turn in an update has these scripts, and the settings of its old pod.
    if 'strict_from' not in settings:
        return
    if not wants_strict_mode(declared_replicas()):
        edit_config(lambda _, shared: shared.update({STRICT: False}))
    elif query("SELECT pid FROM pg_stat_replication WHERE sync_state = 'sync'"):
        edit_config(lambda _, shared: shared.update({STRICT: True}))
