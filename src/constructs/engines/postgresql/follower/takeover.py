# Decides each step by which the right to write passes between two databases. It reads and changes nothing.
#
# A state is a dict in Patroni's store. A database whose state has no `source` holds the right. It gives the right up in
# one atomic step, which also makes it a standby cluster: it makes an `offer` to its new source, with a higher `term`.
# Once all its members have stopped at one WAL `position`, it adds that. The other database takes the offer, or offers it
# back. It does either in one atomic step that raises its own term, so an offer is used once. A database never takes its
# own offer back, because it cannot know whether the other has taken it.
#
# wish: `follows` is the source that the program names, unless it has a `takeover`.
# own: `name`, whether all members `stream`, their common `position`, and the `fenced_term` that all of them have seen.
# peer: its `state`, and whether it `has_same_data`, `is_primary` and `is_caught_up`. None if it does not answer.
#
# Each function returns the next state, and the name of what it waits for.

NO_STATE = {'term': 0}

def offer_to(source, term, **more):
    return {'term': term + 1, 'source': source, 'offer': True, **more}

def is_offered(state, own, peer):
    theirs = peer['state']
    return theirs.get('offer') and theirs['source'] == own['name'] and theirs['term'] > state['term'] and 'position' in theirs

# If the other one was promoted after the loss of this one, only data from its term on can follow it.
def step_aside(wish, state, peer):
    is_replaced = peer and peer['has_same_data'] and peer['is_primary'] and peer['state']['term'] > state['term']
    return is_replaced and {'term': peer['state']['term'], 'source': wish['follows'], 'needs_term': peer['state']['term']}

def give_up(wish, state, own, peer):
    if peer is None:
        return state, 'source'
    if aside := step_aside(wish, state, peer):
        return aside, None
    theirs = peer['state']
    if not peer['has_same_data'] or theirs.get('source') != own['name']:
        return state, 'other-data'
    if theirs.get('asks') and peer['is_caught_up'] and own['stream']:
        return offer_to(wish['follows'], max(state['term'], theirs['term'])), None
    return state, 'follower'

def seal(state, own):
    if state.get('offer') and 'position' not in state and own['fenced_term'] == state['term'] and own['position']:
        return {**state, 'position': own['position']}
    return state

def keep_following(wish, state, own, peer):
    if state['source'] != wish['follows']:
        return {'term': state['term'], 'source': wish['follows']}, None
    state = {key: value for key, value in seal(state, own).items() if key != 'asks'}
    if peer is None:
        return state, None
    theirs = peer['state']
    if is_offered(state, own, peer) and 'asks' in theirs:
        return offer_to(state['source'], theirs['term'], position=theirs['position']), None
    if peer['is_primary'] and peer['has_same_data'] and theirs['term'] >= state['term']:
        return {**{key: value for key, value in state.items() if key not in ('offer', 'position')}, 'term': theirs['term']}, None
    return state, None

def take_over(wish, state, own, peer):
    if peer and is_offered(state, own, peer) and peer['state']['position'] == own['position']:
        return {'term': peer['state']['term']}, None
    if wish.get('takeover') == 'after-loss' and own['is_source_lost']:
        return {'term': state['term'] + 1}, None
    return {**seal(state, own), 'asks': own['stream']}, 'loss' if wish.get('takeover') == 'after-loss' else 'offer'

def decide(wish, state, own, peer):
    if 'source' in state:
        return (keep_following if wish.get('follows') else take_over)(wish, state, own, peer)
    return give_up(wish, state, own, peer) if wish.get('follows') else (state, None)
