# The client of the agents: `tasks.py cluster|repair|history|backup|restore [FILE]`.
#
# Variables: DATABASE, SERVICE, PASSWORD, CERTIFICATES with encryption, and POD_NAME for `cluster`. Values:
# REPLICAS_FILE, AGENT_PORT.

import hashlib, http.client, io, json, os, pathlib, re, socket, ssl, subprocess, sys, tarfile, time

# Exit codes, for which restore.sh has the texts.
DAMAGED, HAS_DATA = 3, 4
HERE = pathlib.Path(__file__).parent
NAME, CERTIFICATES = os.environ['DATABASE'], os.environ.get('CERTIFICATES')
PODS = ['%s-%d' % (NAME, ordinal) for ordinal in range(int(pathlib.Path(REPLICAS_FILE).read_text()))]
TOKEN = hashlib.sha256(os.environb[b'PASSWORD']).hexdigest()

class Failure(Exception):
    pass

def host_of(pod):
    return '%s.%s' % (pod, os.environ['SERVICE'])

def has_joined(pod):
    try:
        socket.create_connection((host_of(pod), 9042), 2).close()
        return True
    except OSError:
        return False

# As await_server in scripts/library/await-server.sh.
def await_servers():
    for _ in range(15):
        if all(has_joined(pod) for pod in PODS):
            return
        time.sleep(2)

# The response of an agent. The body may be a function that writes it.
def call_agent(pod, method, path, body=None, timeout=None):
    connection = http.client.HTTPConnection(host_of(pod), AGENT_PORT, timeout=10)
    try:
        connection.connect()
        # A repair sends nothing for hours. Keepalive holds its connection open, and detects a lost node.
        connection.sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
        connection.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, 60)
        if CERTIFICATES:
            # As between servers, every certificate of the authority is accepted.
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
            context.check_hostname = False
            context.load_verify_locations(CERTIFICATES + '/ca.crt')
            connection.sock = context.wrap_socket(connection.sock)
        connection.sock.settimeout(timeout)
        headers = {} if path == '/identity' else {'Authorization': TOKEN}
        connection.request(method, path, None if callable(body) else body, headers)
        if callable(body):
            with connection.sock.makefile('wb') as stream:
                body(stream)
        response = connection.getresponse()
    except (OSError, http.client.HTTPException) as error:
        raise Failure('The agent of %s does not answer at port %d; see the log of that pod: %s' % (pod, AGENT_PORT, error)) from error
    if response.status != 200:
        raise Failure('%s: %s' % (pod, response.read().decode()))
    return response

def cql(statements):
    variables = dict(os.environ, PYTHONPATH=str(HERE), HOME='/tmp', LC_ALL='C.UTF-8')
    if CERTIFICATES:
        variables.update(SSL_CERTFILE=CERTIFICATES + '/ca.crt', SSL_VALIDATE='true')
    command = ['cqlsh', '--cqlshrc=%s/cqlshrc' % HERE, '--connect-timeout=60', '--request-timeout=300', *(['--ssl'] if CERTIFICATES else []), host_of(PODS[0])]
    return subprocess.run(command, input=statements, stdout=subprocess.PIPE, env=variables, encoding='utf-8', check=True).stdout

# The schema, with dropped columns, which old files still have. Empty if there is no table.
def read_schema():
    schema = cql('DESCRIBE SCHEMA WITH INTERNALS;\n')
    # cqlsh may print warnings first.
    return schema[re.search('^CREATE KEYSPACE', schema, re.M).start():] if re.search('^CREATE TABLE', schema, re.M) else ''

# Prints the number of racks and the name of the cluster that the other servers are in.
def cluster():
    identities = []
    for pod in filter(has_joined, [pod for pod in PODS if pod != os.environ['POD_NAME']]):
        try:
            identities.append(json.load(call_agent(pod, 'GET', '/identity', timeout=10)))
        except Failure as failure:
            if not isinstance(failure.__cause__, ConnectionRefusedError):
                raise
            # Servers without an agent have the default name and rack.
            identities.append(['', ''])
    names = {name for name, _ in identities}
    if len(names) != 1:
        raise Failure('The other servers do not name one cluster: %s' % sorted(names))
    print(len({rack for _, rack in identities if rack}), *names)

def repair():
    await_servers()
    failures = []
    for pod in PODS:
        try:
            call_agent(pod, 'POST', '/repair')
            print('Repaired the ranges of %s.' % pod, flush=True)
        except Failure as failure:
            failures.append(str(failure))
    if failures:
        raise Failure('\n'.join(failures))

# Prints the state for require_restored, and the ids of the tables as the marks of toolkit/dumps/backup-history.sh.
def history():
    await_servers()
    ids = re.findall(r'WITH ID = ([-0-9a-f]+)', read_schema())
    record = call_agent(PODS[0], 'GET', '/restored').read().decode()
    print('empty' if record.endswith(', not all') else 'data', *ids)

# Writes schema.cql, the files of each server as ORDINAL/KEYSPACE/TABLE/FILE, and the entry 'complete'.
def backup(path):
    await_servers()
    if not read_schema():
        return
    for pod in PODS:
        call_agent(pod, 'POST', '/snapshot')
    # Read after the snapshots, so that it has all of their columns.
    schema = read_schema().encode()
    with tarfile.open(path, 'w') as archive:
        entry = tarfile.TarInfo('schema.cql')
        entry.size = len(schema)
        archive.addfile(entry, io.BytesIO(schema))
        for ordinal, pod in enumerate(PODS):
            with tarfile.open(fileobj=call_agent(pod, 'GET', '/snapshot', timeout=600), mode='r|') as snapshot:
                for member in snapshot:
                    if member.name == 'complete':
                        break
                    entry = tarfile.TarInfo('%d/%s' % (ordinal, member.name))
                    entry.size, entry.mtime = member.size, int(member.mtime)
                    archive.addfile(entry, snapshot.extractfile(member))
                else:
                    raise Failure('The snapshot of %s is incomplete; see the log of that pod.' % pod)
        archive.addfile(tarfile.TarInfo('complete'))

def repeatable(statement):
    statement = re.sub(r'^CREATE (KEYSPACE|TYPE|TABLE|(?:CUSTOM )?INDEX|FUNCTION|AGGREGATE|MATERIALIZED VIEW) (?!IF NOT EXISTS)', r'\g<0>IF NOT EXISTS ', statement)
    return re.sub(r'^(ALTER TABLE \S+ (DROP|ADD)) ', lambda found: found[1] + (' IF EXISTS ' if found[2] == 'DROP' else ' IF NOT EXISTS '), statement)

# Every server gets all files, so the new cluster may have other tokens and another size. It may run again.
def restore(path, named_file):
    file = os.path.basename(path)
    try:
        archive = tarfile.open(path)
        archive.getmember('complete')
        schema = archive.extractfile('schema.cql').read().decode()
    except (tarfile.TarError, KeyError):
        sys.exit(DAMAGED)
    for pod in PODS:
        print('Waiting for %s.' % pod, flush=True)
        while not has_joined(pod):
            time.sleep(2)
    state = call_agent(PODS[0], 'GET', '/restored').read().decode()
    if state == file or (state and not named_file and not state.endswith(', not all')):
        print('%s is restored already.' % state)
        return
    if state != file + ', not all' and read_schema():
        sys.exit(HAS_DATA)

    print('Restoring %s.' % file, flush=True)
    call_agent(PODS[0], 'POST', '/restored', (file + ', not all').encode())
    statements = [repeatable(each) for each in re.split(r'\n(?=CREATE |ALTER )', schema)]
    # Views are built from their tables, after the import.
    views = [each for each in statements if each.startswith('CREATE MATERIALIZED VIEW')]
    cql('\n'.join(each for each in statements if each not in views) + '\n')
    tables = {'/'.join(names) for names in re.findall(r'^CREATE TABLE (?:IF NOT EXISTS )?"?(\w+)"?\."?(\w+)', schema, re.M)}

    def send(stream):
        with tarfile.open(fileobj=stream, mode='w|') as copy:
            for member in archive:
                if '/'.join(member.name.split('/')[1:3]) in tables:
                    copy.addfile(member, archive.extractfile(member))

    for pod in PODS:
        call_agent(pod, 'POST', '/tables', send)
        print('%s has its rows.' % pod, flush=True)
    if views:
        cql('\n'.join(views) + '\n')
    call_agent(PODS[0], 'POST', '/restored', file.encode())
    print('Restored %s.' % file)

try:
    {task.__name__: task for task in (cluster, repair, history, backup, restore)}[sys.argv[1]](*sys.argv[2:])
except (Failure, OSError, tarfile.TarError, subprocess.CalledProcessError) as error:
    sys.exit(str(error))
