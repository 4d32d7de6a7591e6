# Python loads this file as sitecustomize. It replaces the API server and the clock for member.py.

import io, json, os, sys, time, types, urllib


def answer(key):
    with open('/tmp/asked', 'a') as asked:
        print(key, file=asked)
    with open(f'/tmp/answers/{key}') as text:
        return text.read()


def urlopen(request, **_):
    url, data = request
    if not data:
        return io.StringIO(answer(url.split('?')[0].split('/')[-1]))
    with open('/tmp/effects', 'a') as effects:
        print(*json.loads(data)['metadata']['annotations'].values(), file=effects)
    return io.StringIO('{}')


rounds = 0


def sleep(_):
    global rounds
    rounds += 1
    if rounds > 15:
        with open('/decision', 'w') as decision:
            print('waits', file=decision)
        os.execv('/bin/sleep', ['sleep', '60'])


urllib.request = types.SimpleNamespace(
    Request=lambda url, data, **_: (url, data),
    ProxyHandler=dict,
    HTTPSHandler=dict,
    build_opener=lambda *_: types.SimpleNamespace(open=urlopen),
)
sys.modules['urllib.request'] = urllib.request
urllib.error = types.SimpleNamespace(HTTPError=type('HTTPError', (OSError,), {}))
sys.modules['ssl'] = types.SimpleNamespace(create_default_context=lambda **_: None)
sys.modules['socket'] = types.SimpleNamespace(getaddrinfo=lambda *_: [[0, 0, 0, 0, ['10.0.0.1']]])
time.sleep = sleep
