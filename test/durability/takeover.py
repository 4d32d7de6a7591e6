"""Searches all orders of the steps of a takeover between two databases with two members each.

It reads the text of takeover.py from standard input, and prints the findings as JSON. Arguments: merges, failovers.

A merge can reach either database first, and can be reverted at any time. Each Patroni reads its store late, the leader
acts on old observations, and a follower can fail over to a member that lags. It assumes that a commit reaches both
members of its database, that Patroni changes the role of a server when it reads the store, and that nobody writes
Takeover.AFTER_LOSS.
"""

import json
import sys
from collections import defaultdict, namedtuple

steps = {}
exec(sys.stdin.read(), steps)

Database = namedtuple('Database', 'follows store seen data leader is_primary observed')
World = namedtuple('World', 'databases acknowledged merges failovers')
NAMES, WRITES = 'ab', 2


def frozen(value):
    return json.dumps(value, sort_keys=True)


def replaced(pair, at, value):
    return (value, pair[1]) if at == 0 else (pair[0], value)


def holds(store):
    return 'source' not in json.loads(store)


def observe(own, other, name):
    state = json.loads(own.store)
    is_level = own.data[0] == own.data[1]
    is_fenced = is_level and not own.is_primary and all(json.loads(seen)['term'] == state['term'] for seen in own.seen)
    members = {
        'name': name,
        'stream': True,
        'position': len(own.data[own.leader]) + 1 if is_level else None,
        'fenced_term': state['term'] if is_fenced else None,
        'is_source_lost': False,
    }
    theirs = json.loads(other.seen[other.leader])
    return state, members, {'state': theirs, 'has_same_data': True, 'is_primary': other.is_primary, 'is_caught_up': True}


def moves_of(world, at):
    own, other = world.databases[at], world.databases[1 - at]

    def after(database, **more):
        return world._replace(databases=replaced(world.databases, at, database), **more)

    if world.merges:
        yield after(own._replace(follows=not own.follows), merges=world.merges - 1)
    for member in 0, 1:
        is_primary = holds(own.store) if member == own.leader else own.is_primary
        yield after(own._replace(seen=replaced(own.seen, member, own.store), is_primary=is_primary))
        upstream = other.data[other.leader] if member == own.leader else own.data[own.leader]
        if not (own.is_primary and member == own.leader) and upstream.startswith(own.data[member]):
            yield after(own._replace(data=replaced(own.data, member, upstream)))
    if world.failovers:
        successor = 1 - own.leader
        yield after(own._replace(leader=successor, is_primary=holds(own.seen[successor])), failovers=world.failovers - 1)
    if own.is_primary and len(world.acknowledged) < WRITES:
        write = str(len(world.acknowledged))
        yield after(own._replace(data=(own.data[own.leader] + write,) * 2), acknowledged=world.acknowledged + write)
    if own.observed is None:
        wish = {'follows': NAMES[1 - at] if own.follows else None}
        decided = frozen(steps['decide'](wish, *observe(own, other, NAMES[at]))[0])
        if decided != own.store:
            yield after(own._replace(observed=(own.store, decided)))
    else:
        earlier, decided = own.observed
        yield after(own._replace(observed=None, store=decided if earlier == own.store else own.store))


def findings_of(world):
    primaries = [each for each in world.databases if each.is_primary]
    if len(primaries) > 1:
        yield 'TWO'
    if any(each.data[each.leader] != world.acknowledged for each in primaries):
        yield 'BEHIND'


def has_settled(world):
    return all(each.is_primary != each.follows for each in world.databases)


def search(merges, failovers):
    stores = frozen({'term': 0}), frozen({'term': 0, 'source': 'a'})
    databases = tuple(Database(at == 1, store, (store,) * 2, ('', ''), 0, at == 0, None) for at, store in enumerate(stores))
    waiting = [World(databases, '', merges, failovers)]
    known, earlier, takeovers = set(waiting), defaultdict(list), 0
    for world in waiting:
        if findings := sorted(findings_of(world)):
            return {'findings': findings}
        takeovers += world.databases[1].is_primary
        for following in {*moves_of(world, 0), *moves_of(world, 1)}:
            if (following.merges, following.failovers) == (world.merges, world.failovers):
                earlier[following].append(world)
            if following not in known:
                known.add(following)
                waiting.append(following)
    settling = [world for world in known if has_settled(world)]
    settles = set(settling)
    for world in settling:
        for each in set(earlier[world]) - settles:
            settles.add(each)
            settling.append(each)
    is_stuck = any(world.databases[0].follows != world.databases[1].follows for world in known - settles)
    return {'findings': ['STUCK'] if is_stuck else [], 'states': len(known), 'takeovers': takeovers}


print(json.dumps(search(*map(int, sys.argv[1:]))))
