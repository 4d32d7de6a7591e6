"""The storage of the cluster. Each volume is a file system of its claim's size.

The class `standard` has ext4. The class `expanding` has XFS, which can grow while it is mounted without CAP_SYS_RESOURCE.

Every node can mount a ReadWriteMany volume. A kubelet finds any other volume through a link in its /attached, which
only one node has at a time. Without the link, it reports FailedMount and retries.

volumes.py serve               makes, attaches, grows and deletes volumes for claims
volumes.py cut-power VOLUME    forgets what was not synced; its users have to be dead or frozen
volumes.py wipe VOLUME         replaces it with an empty one
"""
import fcntl
import json
import os
import re
import struct
import subprocess
import sys
import threading
import time
from pathlib import Path

RUN = os.environ['NODES_CACHE'] + '/nodes'
PROVISIONER = 'example.com/disks'
EXPANDING = 'expanding'
# With these, ext4 or XFS writes nothing more, not even its journal. xfstests simulates a power cut in this way.
EXT4_IOC_SHUTDOWN = 0x8004587D
EXT4_GOING_FLAGS_NOLOGFLUSH = 2

# The objects of the API server, by resource and uid.
objects = {'pods': {}, 'persistentvolumes': {}, 'persistentvolumeclaims': {}}
has_changed = threading.Event()


def run(*command, **options):
    return subprocess.run(command, check=True, text=True, stdout=subprocess.PIPE, **options).stdout.strip()


def folder_of(name):
    return f'{RUN}/volumes/{name}'


def file_of(name):
    return f'{RUN}/disks/{name}'


def is_xfs(name):
    with open(file_of(name), 'rb') as file:
        return file.read(4) == b'XFSB'


def create(name, size, can_grow):
    with open(file_of(name), 'x') as file:
        file.truncate(size)
    if can_grow:
        run('mkfs.xfs', '-q', file_of(name))
    else:
        # Without blocks that are reserved for root, as CSI drivers format volumes.
        run('mkfs.ext4', '-q', '-m', '0', '-E', 'lazy_itable_init=1,lazy_journal_init=1', file_of(name))
    mount(name)


def mount(name):
    os.mkdir(folder_of(name))
    # Always a new device: a kubelet may still hold the file system that was shut down.
    device = run('losetup', '--find', '--show', file_of(name))
    run('mount', '-o', 'nouuid' if is_xfs(name) else 'noinit_itable', device, folder_of(name))
    # The kernel removes a device that is in use as soon as it is free.
    run('losetup', '--detach', device)


def unmount(name):
    folder = os.open(folder_of(name), os.O_RDONLY)
    fcntl.ioctl(folder, EXT4_IOC_SHUTDOWN, struct.pack('I', EXT4_GOING_FLAGS_NOLOGFLUSH))
    os.close(folder)
    run('umount', '--lazy', folder_of(name))
    os.rmdir(folder_of(name))


def remove(name):
    unmount(name)
    os.remove(file_of(name))


def cut_power(name):
    unmount(name)
    mount(name)


def wipe(name):
    size, can_grow = os.path.getsize(file_of(name)), is_xfs(name)
    remove(name)
    create(name, size, can_grow)


def bytes_of(quantity):
    number, prefix, is_binary = re.fullmatch(r'([\d.]+)([kKMGT]?)(i?)', quantity).groups()
    return int(float(number) * (1024 if is_binary else 1000) ** ('', 'K', 'M', 'G', 'T').index(prefix.upper()))


def post(path, manifest):
    run('kubectl', 'create', '--raw', path, '--filename', '-', input=json.dumps(manifest))


def grow(claim, name):
    """Does the work of a CSI driver, its resizer and the kubelet."""
    request = claim['spec']['resources']['requests']
    if bytes_of(request['storage']) <= bytes_of(claim['status']['capacity']['storage']):
        return
    os.truncate(file_of(name), max(os.path.getsize(file_of(name)), bytes_of(request['storage'])))
    run('losetup', '--set-capacity', run('findmnt', '--noheadings', '--first-only', '--output', 'SOURCE', folder_of(name)))
    run('xfs_growfs', folder_of(name))
    run('kubectl', 'patch', 'pv', name, '--patch', json.dumps({'spec': {'capacity': request}}))
    run('kubectl', 'patch', 'pvc', claim['metadata']['name'], '--namespace', claim['metadata']['namespace'],
        '--subresource=status', '--patch', json.dumps({'status': {'capacity': request}}))


def see_claim(claim):
    metadata, spec = claim['metadata'], claim['spec']
    name = 'pvc-' + metadata['uid']
    can_grow = spec.get('storageClassName') == EXPANDING
    if can_grow and claim['status'].get('phase') == 'Bound':
        grow(claim, name)
    is_ours = metadata.get('annotations', {}).get('volume.kubernetes.io/storage-provisioner') == PROVISIONER
    if not is_ours or spec.get('volumeName') or os.path.exists(file_of(name)):
        return
    create(name, bytes_of(spec['resources']['requests']['storage']), can_grow)
    is_shared = any(mode.endswith('Many') for mode in spec['accessModes'])
    has_name = {'key': 'kubernetes.io/hostname', 'operator': 'Exists'}
    every_node = {'nodeSelectorTerms': [{'matchExpressions': [has_name]}]}
    post('/api/v1/persistentvolumes', {
        'apiVersion': 'v1', 'kind': 'PersistentVolume',
        'metadata': {'name': name, 'annotations': {'pv.kubernetes.io/provisioned-by': PROVISIONER}},
        'spec': {
            'storageClassName': spec['storageClassName'], 'accessModes': spec['accessModes'],
            'capacity': spec['resources']['requests'], 'persistentVolumeReclaimPolicy': 'Delete',
            'claimRef': {key: metadata[key] for key in ('namespace', 'name', 'uid')},
            'local': {'path': ('/volumes/' if is_shared else '/attached/') + name},
            'nodeAffinity': {'required': every_node}}})


def see_volume(volume):
    name = volume['metadata']['name']
    is_over = volume['status']['phase'] == 'Released' and volume['spec']['persistentVolumeReclaimPolicy'] == 'Delete'
    if is_over and os.path.exists(file_of(name)):
        remove(name)
        run('kubectl', 'delete', '--raw', '/api/v1/persistentvolumes/' + name)


def claim_names(pod):
    for volume in pod['spec'].get('volumes', []):
        if 'persistentVolumeClaim' in volume:
            yield volume['persistentVolumeClaim']['claimName']
        elif 'ephemeral' in volume:
            yield pod['metadata']['name'] + '-' + volume['name']


def nodes_using(claim):
    return [
        pod['spec']['nodeName'] for pod in list(objects['pods'].values())
        if 'nodeName' in pod['spec'] and pod['status']['phase'] not in ('Succeeded', 'Failed')
        and pod['metadata']['namespace'] == claim['namespace'] and claim['name'] in claim_names(pod)]


def can_detach(name, node):
    """A stopped kubelet unmounts nothing. It loses the volume at once, like a node with the taint out-of-service."""
    process = Path('/proc', Path(RUN, node + '.pid').read_text().strip())
    kubelet = (process / 'root/run/kubelet.pid').read_text().strip()
    is_stopped = ') T ' in (process / f'root/proc/{kubelet}/stat').read_text()
    return is_stopped or f'local-volume/{name} ' not in (process / 'mountinfo').read_text()


def attach(name, nodes):
    """Moves a volume to the first of these nodes, unless one of them has it. False until its old node unmounts it."""
    links = [folder / name for folder in Path(RUN).glob('volumes/node-*')]
    for link in filter(Path.is_symlink, links):
        if link.parent.name in nodes:
            return True
        if not can_detach(name, link.parent.name):
            return False
        link.unlink()
    Path(RUN, 'volumes', nodes[0], name).symlink_to('../' + name)
    return True


def attach_all():
    for volume in list(objects['persistentvolumes'].values()):
        spec = volume['spec']
        folder, name = os.path.split(spec.get('local', {}).get('path', ''))
        nodes = folder == '/attached' and 'claimRef' in spec and nodes_using(spec['claimRef'])
        try:
            if nodes and not attach(name, nodes):
                has_changed.set()
        except OSError as error:
            print(error, file=sys.stderr)


def watch(resource, see=lambda _: None):
    # Without resourceVersion, a watch needs progress notifications that conda-forge's etcd 3.4 does not send.
    command = ['kubectl', 'get', '--raw', f'/api/v1/{resource}?watch=true&resourceVersion=0']
    while True:
        with subprocess.Popen(command, stdout=subprocess.PIPE) as events:
            for event in map(json.loads, events.stdout):
                try:
                    if event['type'] in ('ADDED', 'MODIFIED'):
                        objects[resource][event['object']['metadata']['uid']] = event['object']
                        see(event['object'])
                    elif event['type'] == 'DELETED':
                        objects[resource].pop(event['object']['metadata']['uid'], None)
                    has_changed.set()
                except (OSError, subprocess.CalledProcessError) as error:
                    print(error, file=sys.stderr)


def serve():
    default = {'storageclass.kubernetes.io/is-default-class': 'true'}
    for fields in [
            {'metadata': {'name': EXPANDING}, 'allowVolumeExpansion': True},
            {'metadata': {'name': 'standard', 'annotations': default}}]:
        post('/apis/storage.k8s.io/v1/storageclasses', {
            'apiVersion': 'storage.k8s.io/v1', 'kind': 'StorageClass', **fields,
            'provisioner': PROVISIONER, 'volumeBindingMode': 'WaitForFirstConsumer'})
    threading.Thread(target=watch, args=('persistentvolumes', see_volume)).start()
    threading.Thread(target=watch, args=('persistentvolumeclaims', see_claim)).start()
    threading.Thread(target=watch, args=('pods',)).start()
    while has_changed.wait():
        has_changed.clear()
        attach_all()
        time.sleep(0.1)


{'serve': serve, 'cut-power': cut_power, 'wipe': wipe}[sys.argv[1]](*sys.argv[2:])
