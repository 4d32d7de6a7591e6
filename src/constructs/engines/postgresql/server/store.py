# Reads and changes the store of Patroni: annotations of its ConfigMaps and pods, as in patroni/dcs/kubernetes.py.
#
# Variables: POD_NAME, PASSFILE, PGDATA, and before Patroni's configuration is written, SETTINGS (the same as JSON).
# Values: REPLICAS_FILE.

import json, os, re, ssl, string, subprocess, sys, time, urllib.request
from pathlib import Path

#include ../../../scripts/library/refuse.py

ACCOUNT = Path('/var/run/secrets/kubernetes.io/serviceaccount')
NAMESPACE = (ACCOUNT / 'namespace').read_text()
HERE = Path(__file__).parent
POD = os.environ['POD_NAME']
DATA = Path(os.environ['PGDATA'])
WRITTEN = Path(os.environ['PASSFILE']).with_name('patroni.json')
# With a system identifier after it, the key of the major release of that database.
RELEASE = 'cdk8s-stateful/release-'
# The pod that has paused Patroni for an upgrade.
UPGRADER = 'cdk8s-stateful/upgrader'

settings = json.loads(os.environ.get('SETTINGS') or WRITTEN.read_text())
SCOPE = settings['scope']

def save_settings():
    new = WRITTEN.with_suffix('.new')
    new.write_text(json.dumps(settings))
    new.replace(WRITTEN)

def bracketed(address):
    return f'[{address}]' if ':' in address else address

def api(path, patch=None, group='api/v1'):
    host = bracketed(os.environ['KUBERNETES_SERVICE_HOST'])
    token = (ACCOUNT / 'token').read_text()
    request = urllib.request.Request(
        f"https://{host}:{os.environ['KUBERNETES_SERVICE_PORT']}/{group}/namespaces/{NAMESPACE}/{path}",
        data=patch and json.dumps(patch).encode(), method='PATCH' if patch else 'GET',
        headers={'Authorization': f'Bearer {token}', 'Content-Type': 'application/merge-patch+json'})
    context = ssl.create_default_context(cafile=ACCOUNT / 'ca.crt')
    # HTTPS_PROXY is for the bucket. Patroni ignores it, too.
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
    with opener.open(request, timeout=10) as answer:
        return json.load(answer)

def listed(kind):
    return api(f"{kind}?labelSelector={settings['kubernetes']['scope_label']}%3D{SCOPE}")['items']

def other_pods():
    return [pod for pod in listed('pods') if pod['metadata']['name'] != POD]

def annotation(item, key):
    return item['metadata'].get('annotations', {}).get(key)

def status_of(pod):
    return json.loads(annotation(pod, 'status') or '{}')

def member_names():
    return [f'{SCOPE}-{ordinal}' for ordinal in range(int(Path(REPLICAS_FILE).read_text()))]

# Each pod that the set should have, by its name. A missing one is empty.
def members():
    pods = {pod['metadata']['name']: pod for pod in listed('pods')}
    return {name: pods.get(name, {'metadata': {}}) for name in member_names()}

def config_map(suffix):
    found = [each for each in listed('configmaps') if each['metadata']['name'] == f'{SCOPE}-{suffix}']
    return found[0] if found else {'metadata': {}}

def stored(suffix, key):
    return annotation(config_map(suffix), key)

def read_shared():
    return json.loads(stored('config', 'config') or '{}')

def store(suffix, annotations):
    api(f'configmaps/{SCOPE}-{suffix}', {'metadata': {'annotations': annotations}})

def own_release():
    return (DATA / 'PG_VERSION').read_text().strip()

def release_of(config):
    return annotation(config, f"{RELEASE}{annotation(config, 'initialize')}")

# Lets `edit` change the annotations of the ConfigMap `config` and the shared settings among them, in one atomic step.
def edit_config(edit):
    while True:
        metadata = config_map('config')['metadata']
        before = metadata.get('annotations', {})
        if 'config' not in before:
            return
        annotations, shared = dict(before), json.loads(before['config'])
        edit(annotations, shared)
        if annotations == before and shared == json.loads(before['config']):
            return
        annotations['config'] = json.dumps(shared)
        patch = {'metadata': {'annotations': annotations, 'resourceVersion': metadata['resourceVersion']}}
        try:
            api(f'configmaps/{SCOPE}-config', patch)
            return
        except urllib.error.HTTPError as error:
            if error.code != 409:
                raise

def end_pause(annotations, shared):
    annotations[UPGRADER] = None
    shared.pop('pause', None)

os.umask(0o077)
