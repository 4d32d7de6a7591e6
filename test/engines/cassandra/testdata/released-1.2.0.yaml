# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: cassandra
  name: orders-headless
spec:
  clusterIP: None
  ports:
    - name: client
      port: 9042
    - name: internode
      port: 7000
    - name: waiting
      port: 7009
    - name: agent
      port: 7010
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: cassandra
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: cassandra
  name: orders-configuration
data:
  agent.py: |
    # From cdk8s-stateful, src/constructs/engines/cassandra/agent.py
    AGENT_PORT = 7010
    SYSTEM_KEYSPACES = "^system(_(accord|auth|cluster_metadata|distributed|metrics|schema|traces|views|virtual_schema))?$"
    import hashlib, hmac, http.server, io, itertools, json, os, pathlib, re, shutil, socket, socketserver, ssl, subprocess, tarfile, threading

    STORAGE = pathlib.Path('/var/lib/cassandra')
    RESTORED, IMPORTS = STORAGE / 'restored', STORAGE / 'imports'
    SYSTEM = re.compile(SYSTEM_KEYSPACES)
    TOKEN = hashlib.sha256(os.environb[b'PASSWORD']).hexdigest().encode()
    CERTIFICATES = os.environ.get('CERTIFICATES')
    TAG = 'scheduled-backup'
    importing = threading.Lock()

    def nodetool(*words):
        done = subprocess.run(['nodetool', *words], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding='utf-8', errors='replace')
        if done.returncode != 0:
            raise RuntimeError('nodetool %s failed: %s' % (' '.join(words), done.stdout[-3000:]))

    def write(path, source):
        with open(path, 'wb') as file:
            shutil.copyfileobj(source, file)
            file.flush()
            os.fsync(file.fileno())

    def table_of(member):
        found = re.fullmatch(r'(\d+)/(\w+)/(\w+)/\w[\w.+-]*', member.name)
        return found.groups() if found and member.isfile() and not SYSTEM.match(found[2]) else None

    class Handler(http.server.BaseHTTPRequestHandler):
        timeout = 600

        def get_identity(self):
            return json.dumps([os.environ['CLUSTER_NAME'], os.environ['RACK']])

        def post_repair(self):
            nodetool('repair', '--full', '--partitioner-range')

        def post_snapshot(self):
            nodetool('clearsnapshot', '-t', TAG)
            nodetool('snapshot', '-t', TAG, '--ttl', '2d')

        def get_snapshot(self):
            folders = sorted(STORAGE.glob('data/*/*/snapshots/' + TAG))
            self.begin(200)
            with tarfile.open(fileobj=self.wfile, mode='w|', dereference=True) as archive:
                for folder in folders:
                    keyspace, table = folder.parts[-4], folder.parts[-3].split('-')[0]
                    for file in sorted(folder.iterdir()):
                        if file.is_file() and '-' in file.name and not SYSTEM.match(keyspace):
                            archive.add(file, '/'.join([keyspace, table, file.name]))
                if folders and all(folder.exists() for folder in folders):
                    nodetool('clearsnapshot', '-t', TAG)
                    archive.addfile(tarfile.TarInfo('complete'))

        def post_tables(self):
            with importing, tarfile.open(fileobj=self.rfile, mode='r|') as archive:
                for _, of_server in itertools.groupby(filter(table_of, archive), lambda member: table_of(member)[0]):
                    keyspaces = set()
                    for (_, keyspace, table), members in itertools.groupby(of_server, table_of):
                        shutil.rmtree(IMPORTS, ignore_errors=True)
                        folder = IMPORTS / keyspace / table
                        folder.mkdir(parents=True)
                        for member in members:
                            write(folder / os.path.basename(member.name), archive.extractfile(member))
                        nodetool('import', '--no-tokens', '--', keyspace, table, str(folder))
                        keyspaces.add(keyspace)
                    for keyspace in keyspaces:
                        nodetool('cleanup', '--', keyspace)
                shutil.rmtree(IMPORTS, ignore_errors=True)

        def get_restored(self):
            return RESTORED.read_text() if RESTORED.exists() else ''

        def post_restored(self):
            new = RESTORED.with_suffix('.new')
            write(new, io.BytesIO(self.rfile.read(int(self.headers['Content-Length']))))
            new.replace(RESTORED)

        def begin(self, status):
            self.has_begun = True
            self.send_response(status)
            self.end_headers()

        def do_GET(self):
            self.has_begun = False
            if self.path != '/identity' and not hmac.compare_digest(self.headers.get('Authorization', '').encode(), TOKEN):
                status, text = 401, 'The server has another password. After a change of the Secret, restart the servers.'
            else:
                try:
                    status, text = 200, getattr(self, '%s_%s' % (self.command.lower(), self.path[1:]))()
                except Exception as error:
                    status, text = 500, str(error)
                    print('The agent cannot serve %r: %s' % (self.path, error), flush=True)
            if not self.has_begun:
                self.begin(status)
                self.wfile.write((text or '').encode())

        do_POST = do_GET

        def log_message(self, *_):
            pass

    class Server(socketserver.ThreadingTCPServer):
        address_family = socket.AF_INET6 if ':' in os.environ['POD_IP'] else socket.AF_INET
        allow_reuse_address = daemon_threads = True

        def finish_request(self, connection, address):
            if CERTIFICATES:
                context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
                context.load_cert_chain(CERTIFICATES + '/tls.crt', CERTIFICATES + '/tls.key')
                connection.settimeout(30)
                connection = context.wrap_socket(connection, server_side=True)
            with connection:
                Handler(connection, address, self)
                connection.shutdown(socket.SHUT_WR)
                while connection.recv(65536):
                    pass

        def handle_error(self, *_):
            pass

    Server((os.environ['POD_IP'], AGENT_PORT), Handler).serve_forever()
  cqlshrc: |
    [auth_provider]
    module = login
    classname = login
    [ssl]
    validate = false
  login.py: |
    # From cdk8s-stateful, src/constructs/engines/cassandra/login.py
    import os
    from cassandra.auth import PlainTextAuthProvider
    def login():
        return PlainTextAuthProvider('cassandra', os.environ['PASSWORD'])
  replicas: "1"
  start.sh: |
    # From cdk8s-stateful, src/constructs/engines/cassandra/start.sh
    replicas_file='/scripts/replicas'
    zone_file='/zone/name'
    zone_label='topology.kubernetes.io/zone'
    set -eu
    umask 077
    supervise() {
      "$@" &
      supervised=$!
      trap 'is_interrupted=yes; kill "$supervised" 2> /dev/null || true' TERM INT
      while true; do
        is_interrupted='' status=0
        wait "$supervised" || status=$?
        if [ -z "$is_interrupted" ]; then exit "$status"; fi
      done
    }
    read_certificates() { cat "$CERTIFICATES/tls.crt" && { cat "$CERTIFICATES/ca.crt" 2> /dev/null || true; }; }
    watch_certificates() {
      if [ -z "${CERTIFICATES:-}" ]; then return 0; fi
      loaded=$(read_certificates)
      while sleep 10; do
        if ! mounted=$(read_certificates) || [ "$mounted" = "$loaded" ]; then continue; fi
        echo 'The certificates in the Secret have changed.'
        if "$@"; then loaded=$mounted; fi
      done &
    }
    write_keystore() { cat "$CERTIFICATES/tls.key" "$CERTIFICATES/tls.crt" > "$1.new" && mv "$1.new" "$1"; }
    trap 'exit 1' TERM
    storage=/var/lib/cassandra
    ordinal="${POD_NAME##*-}"
    here=$(dirname "$0")
    replicas=$(cat "$replicas_file")
    racks=
    if [ -e "$zone_file" ]; then ZONE=$(cat "$zone_file"); export ZONE; fi
    if [ -z "${ZONE-unset}" ]; then
      echo "This pod has no label $zone_label, so the server does not know its zone. Kubernetes copies the label from the node since 1.35. Label the node and delete this pod, or with an earlier version write zones: Zones.fromNode()." >&2
      exit 1
    fi

    is_listening() { timeout 2 bash -c "exec 3<> /dev/tcp/$DATABASE-$1.$SERVICE/$2" 2> /dev/null; }

    is_next_to_join() {
      if [ "$ordinal" != 0 ]; then is_listening $((ordinal - 1)) 9042; return; fi
      for other in $(seq $((replicas - 1))); do if is_listening "$other" 9042; then return 0; fi; done
      return 1
    }

    are_all_new() {
      [ "$ordinal" = 0 ] || return 1
      for other in $(seq $((replicas - 1))); do is_listening "$other" 7009 || return 1; done
    }

    print_configuration() {
      echo "seed_provider: [{class_name: org.apache.cassandra.locator.SimpleSeedProvider, parameters: [{seeds: '$1'}]}]"
      shift
      for line in "$@"; do
        case $line in
          cluster_name:*) if [ -n "$CLUSTER_NAME" ]; then line="cluster_name: '$CLUSTER_NAME'"; fi ;;
          'allocate_tokens_for_local_replication_factor: 3') if [ "$racks" = 2 ]; then line="${line% *} 2"; fi ;;
        esac
        printf '%s\n' "$line"
      done
    }

    save_identity() {
      printf %s "$1" > "$storage/cluster-name"
      printf %s "$2" > "$storage/rack"
      sync "$storage/cluster-name" "$storage/rack" "$storage"
    }

    load_identity() {
      CLUSTER_NAME=$(cat "$storage/cluster-name" 2> /dev/null || true)
      RACK=$(cat "$storage/rack" 2> /dev/null || true)
      export CLUSTER_NAME RACK
    }

    join_cluster() {
      until cluster=$(python3 "$here/tasks.py" cluster); do sleep 5; done
      racks=${cluster%% *}
      if [ "$racks" = 0 ]; then
        save_identity "${cluster#* }" ''
      elif [ -n "${ZONE:-}" ]; then
        save_identity "${cluster#* }" "$ZONE"
      else
        echo 'The other servers are in racks, and this one does not know its zone. Write zones again, and delete this pod.' >&2
        exit 1
      fi
    }

    start_server() {
      if [ -n "$RACK" ]; then
        printf 'dc=dc1\nrack=%s\n' "$RACK" > /tmp/rack.properties
        set -- -D cassandra-rackdc.properties=file:///tmp/rack.properties "$@"
      fi
      exec cassandra -f -D cassandra.config=file:///tmp/cassandra.yaml -D "cassandra.storagedir=$storage" "$@"
    }

    create_database() {
      for part in data commitlog hints saved_caches; do rm -rf "${storage:?}/$part"; done
      save_identity "${NEW_CLUSTER_NAME:-}" "${ZONE:-}"
      load_identity
      { print_configuration "$POD_IP" "$@" | grep -vE '^(rpc_address|broadcast_rpc_address|client_encryption_options|default_keyspace_rf):'
        echo 'rpc_address: 127.0.0.1'; } > /tmp/cassandra.yaml
      start_server -D cassandra.superuser_setup_delay_ms=0 &
      first=$!
      until cqlsh -u cassandra -p cassandra -e exit 127.0.0.1 2> /dev/null; do
        kill -0 "$first"
        sleep 1
      done
      quoted=$(printf %s "$PASSWORD" | sed "s/'/''/g")
      cqlsh -u cassandra -p cassandra --connect-timeout=60 --request-timeout=120 127.0.0.1 << END
    ALTER ROLE cassandra WITH PASSWORD = '$quoted';
    ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'replication_factor': $COPIES};
    END
      kill "$first"
      wait "$first" || true
      touch "$storage/member"
    }

    was_full=$storage/was-full
    while [ "$(df -Pm "$storage" | awk 'NR == 2 { print $4 }')" -lt 64 ]; do
      echo 'This server waits, because its volume is full. Grow the claim, or delete folders called snapshots.' >&2
      touch "$was_full" || true
      sleep 10
    done
    if [ -e "$was_full" ]; then
      echo 'The volume was full, so this server skips damaged entries of its commit log. When all servers run, repair it: nodetool repair --full' >&2
      export JVM_EXTRA_OPTS="-Dcassandra.commitlog.ignorereplayerrors=true ${JVM_EXTRA_OPTS:-}"
      { until (: < "/dev/tcp/$POD_IP/9042") 2> /dev/null; do sleep 5; done; rm "$was_full"; } &
    fi

    reload_certificates() { write_keystore /tmp/server.pem && nodetool reloadssl; }
    watch_certificates reload_certificates
    if [ -n "${CERTIFICATES:-}" ]; then write_keystore /tmp/server.pem; fi

    if [ ! -e "$storage/member" ]; then
      echo 'This server is new: it waits until the one before it takes clients, or, if it is the first, until all have started.'
      python3 -m http.server --bind "$POD_IP" --directory "$(mktemp -d)" 7009 > /dev/null 2>&1 &
      waiting=$!
      until is_next_to_join; do
        if are_all_new; then
          echo 'All servers are new: this one makes the database.'
          create_database "$@"
          break
        fi
        sleep 1
      done
      kill "$waiting"
      if [ ! -e "$storage/member" ]; then join_cluster; fi
    fi
    load_identity
    if [ -n "${ZONE:-}" ] && [ "$RACK" != "$ZONE" ]; then
      echo "This server is in the zone $ZONE, and stays in the rack ${RACK:-of the image}: racks cannot be changed. To place copies by zone, restore a backup to a new database." >&2
    fi

    seeds=
    for seed in 0 1 2; do if [ "$seed" != "$ordinal" ]; then seeds="$seeds${seeds:+,}$DATABASE-$seed.$SERVICE"; fi; done
    if [ -e "$storage/member" ]; then seeds="$seeds,$POD_IP"; fi
    print_configuration "$seeds" "$@" > /tmp/cassandra.yaml

    seed_addresses() { for seed in ${seeds//,/ }; do getent ahosts "$seed" || true; done | cut -d ' ' -f 1 | sort -u; }
    watch_seeds() {
      loaded=$(seed_addresses)
      until (: < "/dev/tcp/$POD_IP/9042") 2> /dev/null; do sleep 5; done
      while sleep 5; do
        addresses=$(seed_addresses)
        if ! grep -qvxFe "$loaded" <<< "$addresses"; then continue; fi
        if nodetool reloadseeds; then loaded=$addresses; else sleep 60; fi
      done
    }
    if [ "$replicas" -gt 1 ]; then watch_seeds & fi
    java_names='-Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1'
    export JVM_EXTRA_OPTS="$java_names ${JVM_EXTRA_OPTS:-}"
    if [ -n "${DATABASES:-}" ]; then bash "$here/databases.sh" & fi
    while true; do python3 "$here/agent.py" || sleep 1; done &
    if [ -n "${JAVA_AGENT:-}" ]; then export JVM_EXTRA_OPTS="-javaagent:$JAVA_AGENT $JVM_EXTRA_OPTS"; fi
    supervise start_server
  tasks.py: |
    # From cdk8s-stateful, src/constructs/engines/cassandra/tasks.py
    AGENT_PORT = 7010
    REPLICAS_FILE = "/scripts/replicas"
    import hashlib, http.client, io, json, os, pathlib, re, socket, ssl, subprocess, sys, tarfile, time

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

    def call_agent(pod, method, path, body=None, timeout=None):
        connection = http.client.HTTPConnection(host_of(pod), AGENT_PORT, timeout=10)
        try:
            connection.connect()
            connection.sock.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
            connection.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_KEEPIDLE, 60)
            if CERTIFICATES:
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

    def read_schema():
        schema = cql('DESCRIBE SCHEMA WITH INTERNALS;\n')
        return schema[re.search('^CREATE KEYSPACE', schema, re.M).start():] if re.search('^CREATE TABLE', schema, re.M) else ''

    def cluster():
        identities = []
        for pod in filter(has_joined, [pod for pod in PODS if pod != os.environ['POD_NAME']]):
            try:
                identities.append(json.load(call_agent(pod, 'GET', '/identity', timeout=10)))
            except Failure as failure:
                if not isinstance(failure.__cause__, ConnectionRefusedError):
                    raise
                identities.append(['', ''])
        names = {name for name, _ in identities}
        if len(names) != 1:
            raise Failure('The other servers do not name one cluster: %s' % sorted(names))
        print(len({rack for _, rack in identities if rack}), *names)

    def repair():
        failures = []
        for pod in PODS:
            try:
                call_agent(pod, 'POST', '/repair')
                print('Repaired the ranges of %s.' % pod, flush=True)
            except Failure as failure:
                failures.append(str(failure))
        if failures:
            raise Failure('\n'.join(failures))

    def backup(path):
        if not read_schema():
            return
        for pod in PODS:
            call_agent(pod, 'POST', '/snapshot')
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

    def restore(path):
        file = os.path.basename(path)
        try:
            archive = tarfile.open(path)
            archive.getmember('complete')
            schema = archive.extractfile('schema.cql').read().decode()
        except (tarfile.TarError, KeyError):
            raise Failure('%s is damaged, or is not a backup of Cassandra. Restore another backup.' % file)
        for pod in PODS:
            print('Waiting for %s.' % pod, flush=True)
            while not has_joined(pod):
                time.sleep(2)
        state = call_agent(PODS[0], 'GET', '/restored').read().decode()
        if state == file:
            print('%s is restored already.' % file)
            return
        if state != file + ', not all' and read_schema():
            raise Failure('%s has data. Restore %s to a new database: under another name, whose claims are empty.' % (NAME, file))

        print('Restoring %s.' % file, flush=True)
        call_agent(PODS[0], 'POST', '/restored', (file + ', not all').encode())
        statements = [repeatable(each) for each in re.split(r'\n(?=CREATE |ALTER )', schema)]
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
        {task.__name__: task for task in (cluster, repair, backup, restore)}[sys.argv[1]](*sys.argv[2:])
    except (Failure, OSError, tarfile.TarError, subprocess.CalledProcessError) as error:
        sys.exit(str(error))
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/credentials: orders
    cdk8s-stateful/engine: cassandra
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/start: 6c78cb64
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: cassandra
  name: orders
spec:
  podManagementPolicy: Parallel
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: cassandra
  serviceName: orders-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/scripts: 784aaee6d9942ed950cda6198fd2a20a66dd6f16d8a725e3021e25d3d1326f94
      labels:
        app.kubernetes.io/instance: orders
        app.kubernetes.io/name: cassandra
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: orders
                  app.kubernetes.io/name: cassandra
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - args:
            - 'cluster_name: "orders"'
            - "listen_address: $(POD_IP)"
            - "rpc_address: 0.0.0.0"
            - "broadcast_rpc_address: $(POD_IP)"
            - "endpoint_snitch: GossipingPropertyFileSnitch"
            - "partitioner: org.apache.cassandra.dht.Murmur3Partitioner"
            - "num_tokens: 16"
            - "allocate_tokens_for_local_replication_factor: 3"
            - "default_keyspace_rf: 1"
            - "authenticator: PasswordAuthenticator"
            - "authorizer: CassandraAuthorizer"
            - "commitlog_sync: batch"
            - "disk_failure_policy: die"
            - "commit_failure_policy: die"
          command:
            - bash
            - /pinned-scripts/start.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_HOST
              value: $(POD_NAME).orders-headless
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: NEW_CLUSTER_NAME
              value: orders.$(POD_NAMESPACE)
            - name: COPIES
              value: "1"
            - name: MAX_HEAP_SIZE
              value: 512M
            - name: JVM_EXTRA_OPTS
              value: -XX:MaxDirectMemorySize=256m
            - name: DATABASE
              value: orders
            - name: SERVICE
              value: orders-headless
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: orders
          image: cassandra:5.0
          imagePullPolicy: IfNotPresent
          name: cassandra
          ports:
            - containerPort: 9042
              name: client
            - containerPort: 7000
              name: internode
            - containerPort: 7009
              name: waiting
            - containerPort: 7010
              name: agent
          readinessProbe:
            exec:
              command:
                - bash
                - -c
                - |
                  # From cdk8s-stateful, src/constructs/engines/cassandra/ready.sh
                  exec 3<> "/dev/tcp/$POD_IP/9042" && touch /var/lib/cassandra/member
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 1366Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          volumeMounts:
            - mountPath: /var/lib/cassandra
              name: data
            - mountPath: /scripts
              name: configuration
              readOnly: true
            - mountPath: /pinned-scripts/start.sh
              name: configuration
              readOnly: true
              subPath: start.sh
            - mountPath: /pinned-scripts/agent.py
              name: configuration
              readOnly: true
              subPath: agent.py
            - mountPath: /pinned-scripts/tasks.py
              name: configuration
              readOnly: true
              subPath: tasks.py
            - mountPath: /pinned-scripts/cqlshrc
              name: configuration
              readOnly: true
              subPath: cqlshrc
            - mountPath: /pinned-scripts/login.py
              name: configuration
              readOnly: true
              subPath: login.py
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      hostNetwork: false
      restartPolicy: Always
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
      setHostnameAsFQDN: false
      terminationGracePeriodSeconds: 600
      volumes:
        - configMap:
            name: orders-configuration
          name: configuration
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: cassandra
  name: orders-client
spec:
  ports:
    - name: client
      port: 9042
  selector:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: cassandra
  type: ClusterIP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: orders
    app.kubernetes.io/name: cassandra
  name: orders
spec:
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: orders
              app.kubernetes.io/name: cassandra
    - ports:
        - endPort: 6999
          port: 1
          protocol: TCP
        - endPort: 65535
          port: 7001
          protocol: TCP
        - protocol: UDP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: orders
      app.kubernetes.io/name: cassandra
  policyTypes:
    - Ingress
