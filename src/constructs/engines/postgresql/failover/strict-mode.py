# Keeps Patroni's synchronous_mode_strict, with which commits wait while no standby is synchronous. The pod template
# cannot have its value, because another number of servers restarts none. Needs store.py and follow-primary.py.
#
# Values: REPLICAS_FILE.

STRICT = 'synchronous_mode_strict'

def wants_strict_mode(replicas):
    return int(replicas) >= settings['strict_from']

# The file is up to 90 seconds late, and knows nothing of `kubectl scale`. It counts while the StatefulSet is deleted
# or scaled to 0, because all servers then stop only to start again.
def present_replicas():
    try:
        replicas = api(f'statefulsets/{SCOPE}', group='apis/apps/v1')['spec']['replicas']
    except urllib.error.HTTPError as error:
        if error.code not in (403, 404):
            raise
        replicas = 0
    return replicas or Path(REPLICAS_FILE).read_text()

# The mode comes on only while a standby is synchronous, so that step never stops the writes. Until then, the primary of
# a database that grows goes on alone, and so does one whose administrator has switched the mode off.
def keep_strict_mode():
    # A container that restarts before its turn in an update has these scripts, and the settings of its old pod.
    if 'strict_from' not in settings:
        return
    if not wants_strict_mode(present_replicas()):
        edit_config(lambda _, shared: shared.update({STRICT: False}))
    elif query("SELECT pid FROM pg_stat_replication WHERE sync_state = 'sync'"):
        edit_config(lambda _, shared: shared.update({STRICT: True}))
