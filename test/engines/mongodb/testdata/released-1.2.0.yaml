# Synthesized by release 1.2.0. Never rewrite this file.
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mongodb
  name: shop-headless
spec:
  clusterIP: None
  ports:
    - name: client
      port: 27017
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mongodb
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mongodb
  name: shop-configuration
data:
  accounts.js: |
    // From cdk8s-stateful, src/constructs/engines/mongodb/accounts.js
    const fs = require('fs');
    const read = path => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : undefined);
    const rootPassword = read('/accounts/admin/password') ?? process.env.PASSWORD;
    const hasControl = password => /[\0-\x1f\x7f]/.test(password);

    function connectAsAdministrator(address) {
      let admin;
      try {
        if (rootPassword && !hasControl(rootPassword)) admin = connect(address, 'root', rootPassword);
      } catch (error) {
        if (error.codeName !== 'AuthenticationFailed') throw error;
      }
      const key = process.env.KEY.split(/[-,]/).map(each => each.replace(/[^\w+/=]/g, '')).find(Boolean);
      return admin ?? connect(address + '&authSource=local', '__system', key);
    }
    const admin = connectAsAdministrator(process.env.LOCAL);
    const lines = (read('/accounts/declared') ?? '').split('\n').map(line => line.split('\t'));
    const declared = kind => lines.filter(([first]) => first === kind).map(fields => fields.slice(1));
    const ROLES = { 'owner': ['readWrite', 'dbAdmin'], 'read-write': ['readWrite'], 'read-only': ['read'] };

    function setPassword(user, pwd) {
      if (hasControl(pwd)) throw new Error('its password has a control character, such as the end of a line.');
      if (!admin.getUser(user)) {
        admin.createUser({ user, pwd, roles: [] });
        return;
      }
      try {
        connect(process.env.LOCAL, user, pwd).getMongo().close();
      } catch {
        admin.updateUser(user, { pwd });
      }
    }

    function grant(user, name, access) {
      const present = admin.getUser(user).roles.filter(({ db }) => db === name).map(({ role }) => role);
      const inDatabase = roles => roles.map(role => ({ role, db: name }));
      const missing = ROLES[access].filter(role => !present.includes(role));
      const higher = ROLES.owner.filter(role => present.includes(role) && !ROLES[access].includes(role));
      if (missing.length > 0) admin.grantRolesToUser(user, inDatabase(missing));
      if (higher.length > 0) admin.revokeRolesFromUser(user, inDatabase(higher));
    }

    let failures = 0;
    function attempt(user, step) {
      try {
        step();
      } catch (error) {
        print('The user ' + user + ' is not as declared, which is tried again: ' + error.message);
        failures++;
      }
    }

    attempt('root', () => setPassword('root', rootPassword));
    for (const [user, , key] of declared('login')) {
      const password = read('/accounts/' + key);
      if (password === undefined) continue;
      attempt(user, () => {
        setPassword(user, password);
        for (const [grantee, name, access] of declared('grant')) if (grantee === user) grant(user, name, access);
      });
    }
    for (const [user] of declared('revoked')) {
      attempt(user, () => {
        if (admin.getUser(user)) admin.updateUser(user, { pwd: require('crypto').randomBytes(24).toString('hex') });
      });
    }
    if (failures === 0) print('The accounts are as declared.');
    quit(failures === 0 ? 0 : 1);
  certificates.js: |
    // From cdk8s-stateful, src/constructs/engines/mongodb/certificates.js
    const fs = require('fs');
    const read = path => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : undefined);
    const rootPassword = read('/accounts/admin/password') ?? process.env.PASSWORD;
    const hasControl = password => /[\0-\x1f\x7f]/.test(password);

    function connectAsAdministrator(address) {
      let admin;
      try {
        if (rootPassword && !hasControl(rootPassword)) admin = connect(address, 'root', rootPassword);
      } catch (error) {
        if (error.codeName !== 'AuthenticationFailed') throw error;
      }
      const key = process.env.KEY.split(/[-,]/).map(each => each.replace(/[^\w+/=]/g, '')).find(Boolean);
      return admin ?? connect(address + '&authSource=local', '__system', key);
    }
    connectAsAdministrator(process.env.LOCAL).rotateCertificates();
  exporter.js: |
    // From cdk8s-stateful, src/constructs/engines/mongodb/exporter.js
    const fs = require('fs');
    const read = path => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : undefined);
    const rootPassword = read('/accounts/admin/password') ?? process.env.PASSWORD;
    const hasControl = password => /[\0-\x1f\x7f]/.test(password);

    function connectAsAdministrator(address) {
      let admin;
      try {
        if (rootPassword && !hasControl(rootPassword)) admin = connect(address, 'root', rootPassword);
      } catch (error) {
        if (error.codeName !== 'AuthenticationFailed') throw error;
      }
      const key = process.env.KEY.split(/[-,]/).map(each => each.replace(/[^\w+/=]/g, '')).find(Boolean);
      return admin ?? connect(address + '&authSource=local', '__system', key);
    }
    const { DATABASE, EXPORTER_PASSWORD, HOST, OPTIONS } = process.env;
    let admin;
    try {
      const options = 'replicaSet=' + DATABASE + '&serverSelectionTimeoutMS=5000' + OPTIONS;
      admin = connectAsAdministrator('mongodb://' + HOST + '/admin?' + options);
    } catch {
      quit(1);
    }
    const name = 'exporter';
    const privileges = [
      { resource: { cluster: true }, actions: ['serverStatus', 'replSetGetStatus', 'replSetGetConfig', 'getCmdLineOpts'] },
      { resource: { db: 'local', collection: 'oplog.rs' }, actions: ['collStats'] },
    ];
    if (admin.getRole(name)) admin.updateRole(name, { privileges });
    else admin.createRole({ role: name, privileges, roles: [] });
    if (admin.getUser(name)) admin.updateUser(name, { pwd: EXPORTER_PASSWORD });
    else admin.createUser({ user: name, pwd: EXPORTER_PASSWORD, roles: [name] });
  join.js: |
    // From cdk8s-stateful, src/constructs/engines/mongodb/join.js
    const fs = require('fs');
    const read = path => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : undefined);
    const rootPassword = read('/accounts/admin/password') ?? process.env.PASSWORD;
    const hasControl = password => /[\0-\x1f\x7f]/.test(password);

    function connectAsAdministrator(address) {
      let admin;
      try {
        if (rootPassword && !hasControl(rootPassword)) admin = connect(address, 'root', rootPassword);
      } catch (error) {
        if (error.codeName !== 'AuthenticationFailed') throw error;
      }
      const key = process.env.KEY.split(/[-,]/).map(each => each.replace(/[^\w+/=]/g, '')).find(Boolean);
      return admin ?? connect(address + '&authSource=local', '__system', key);
    }
    const { DATABASE, DOMAIN, HOST, OPTIONS, REPLICAS } = process.env;
    const hosts = Array.from({ length: Number(REPLICAS) }, (_, ordinal) => `${DATABASE}-${ordinal}.${DOMAIN}:27017`);
    const me = HOST + ':27017';

    if (hasControl(rootPassword)) {
      print('The password of root has a control character, such as the end of a line, which MongoDB takes in no '
        + 'password. Change the Secret.');
    }

    function join() {
      let primary;
      try {
        const options = 'replicaSet=' + DATABASE + '&serverSelectionTimeoutMS=5000' + OPTIONS;
        primary = connectAsAdministrator('mongodb://' + hosts + '/admin?' + options);
      } catch (error) {
        if (error.codeName !== 'AuthenticationFailed') return false;
        print('This server cannot join: the others have another keyfile.');
        quit(1);
      }
      const names = [me, db.hello().me];
      db = primary;
      if (!rs.conf().members.some(({ host }) => names.includes(host))) rs.add(me);
      return true;
    }

    if (db.hello().isreplicaset) {
      if (!join() && me === hosts[0]) {
        const settings = { electionTimeoutMillis: 5000 };
        rs.initiate({ _id: DATABASE, members: hosts.map((host, _id) => ({ _id, host })), settings });
      }
      quit(1);
    }

    try {
      db.createUser({ user: 'root', pwd: rootPassword, roles: ['root'] });
    } catch (error) {
      if (error.codeName !== 'Unauthorized') quit(1);
    }
    quit(db.hello().isWritablePrimary || join() ? 0 : 1);
  ready.sh: |
    # From cdk8s-stateful, src/constructs/engines/mongodb/ready.sh
    set -eu
    hello() {
      if [ -n "$CERTIFICATES" ]; then
        coproc timeout 30 openssl s_client -quiet -no_ign_eof -connect 127.0.0.1:27017 2> /dev/null
        exec 3<&"${COPROC[0]}" 4>&"${COPROC[1]}"
      else
        exec 3<> /dev/tcp/127.0.0.1/27017 4>&3
      fi
      header='\x34\0\0\0\1\0\0\0\0\0\0\0\xdd\x07\0\0\0\0\0\0\0'
      printf "$header"'\x1f\0\0\0\x10hello\0\1\0\0\0\x02$db\0\6\0\0\0admin\0\0' >&4
      timeout 30 dd bs=4096 count=1 <&3 2> /dev/null | tr '\0\1' ' 1'
    }
    hello | grep -aqE '(isWritablePrimary|secondary) 1'
  remove-members.js: |
    // From cdk8s-stateful, src/constructs/engines/mongodb/remove-members.js
    const fs = require('fs');
    const read = path => (fs.existsSync(path) ? fs.readFileSync(path, 'utf8') : undefined);
    const rootPassword = read('/accounts/admin/password') ?? process.env.PASSWORD;
    const hasControl = password => /[\0-\x1f\x7f]/.test(password);

    function connectAsAdministrator(address) {
      let admin;
      try {
        if (rootPassword && !hasControl(rootPassword)) admin = connect(address, 'root', rootPassword);
      } catch (error) {
        if (error.codeName !== 'AuthenticationFailed') throw error;
      }
      const key = process.env.KEY.split(/[-,]/).map(each => each.replace(/[^\w+/=]/g, '')).find(Boolean);
      return admin ?? connect(address + '&authSource=local', '__system', key);
    }
    db = connectAsAdministrator(process.env.LOCAL);
    const DOWN = 8;
    for (const { name, state } of rs.status().members) {
      if (state !== DOWN || !process.env.FORMER.split(' ').some(host => name === host + ':27017')) continue;
      rs.remove(name);
      print(`${name} is beyond the number of replicas, and is no longer a member.`);
    }
  replicas: "3"
  start.sh: |
    # From cdk8s-stateful, src/constructs/engines/mongodb/start.sh
    replicas_file='/scripts/replicas'
    data_folder='/data/db'
    empty_port=27016
    set -eu
    umask 077
    await_other_voters() {
      announce_empty &
      trap 'exit 143' TERM
      is_founder='' round=0
      while [ -z "$is_founder" ]; do
        unknown=
        for host in $others; do
          answer=$(timeout 3 bash -c 'exec head -n 1 < "/dev/tcp/$0/$1"' "$host" "$empty_port" 2> /dev/null) || true
          if [ "$answer" != empty ]; then unknown="$unknown $host"; fi
        done
        if [ -z "$unknown" ] || [ -e "$1" ]; then
          is_founder=yes
        elif have_leader $unknown; then
          is_founder=no
        else
          if [ "$((round % 30))" = 10 ]; then
            echo "This server has no data, and waits until the others have a leader or are all new. It waits for:$unknown. If more than half of the volumes are lost, start all servers that have data, and then let this one vote, which may lose their last writes: kubectl exec $POD_NAME -- touch $1"
          fi
          round=$((round + 1))
          sleep 1
        fi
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
    tab=$(printf '\t')
    declared() { if [ -e /accounts/declared ]; then sed -n "s/^$1$tab//p" /accounts/declared; fi; }
    password_of() { cat "/accounts/$1" 2> /dev/null; }
    watch_accounts() {
      applied=
      while true; do
        present=$({ set +e; "$1"; cat /accounts/* /accounts/admin/*; } 2> /dev/null | cksum) || true
        if [ "$present" = "$applied" ] || "$2"; then applied=$present; else applied=; sleep 10; fi
        sleep 5
      done
    }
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
    is_open() { timeout 2 bash -c ': < "/dev/tcp/$0/$1"' "$1" "$2" 2> /dev/null; }
    hello() {
      if [ -n "$CERTIFICATES" ]; then
        coproc timeout 30 openssl s_client -quiet -no_ign_eof -connect 127.0.0.1:27017 2> /dev/null
        exec 3<&"${COPROC[0]}" 4>&"${COPROC[1]}"
      else
        exec 3<> /dev/tcp/127.0.0.1/27017 4>&3
      fi
      header='\x34\0\0\0\1\0\0\0\0\0\0\0\xdd\x07\0\0\0\0\0\0\0'
      printf "$header"'\x1f\0\0\0\x10hello\0\1\0\0\0\x02$db\0\6\0\0\0admin\0\0' >&4
      timeout 30 dd bs=4096 count=1 <&3 2> /dev/null | tr '\0\1' ' 1'
    }
    here=$(dirname "$0")
    REPLICAS=$(cat "$replicas_file")
    export REPLICAS OPTIONS=${CERTIFICATES:+"&tls=true&tlsCAFile=$CERTIFICATES/ca.crt"}
    export LOCAL="mongodb://127.0.0.1/admin?directConnection=true&tlsAllowInvalidHostnames=true$OPTIONS"
    shell() { timeout 120 mongosh --quiet "$@"; }

    printf '%s\n' "$KEY" > /tmp/key
    if [ -n "$CERTIFICATES" ]; then
      reload_certificates() { write_keystore /tmp/server.pem && shell --nodb "$here/certificates.js"; }
      watch_certificates reload_certificates
      write_keystore /tmp/server.pem
    fi

    trap 'exit 143' TERM

    until timeout 5 getent ahosts "$HOST" | grep -qwF "$POD_IP"; do
      echo "Waiting until $HOST leads to $POD_IP."
      sleep 1
    done

    if [ "$REPLICAS" -gt 1 ] && [ ! -e "$data_folder/WiredTiger" ]; then
      have_leader() {
        for host; do
          is_open "$host" 27017 || continue
          if shell "mongodb://$host/?directConnection=true&serverSelectionTimeoutMS=5000$OPTIONS" \
            --eval 'quit(db.hello().isWritablePrimary ? 0 : 1)' 2> /dev/null; then return 0; fi
        done
        return 1
      }
      others=$(seq -f "$DATABASE-%g.$DOMAIN" 0 $((REPLICAS - 1)) | grep -vxF "$HOST")
      announce_empty() {
        mongosh --quiet --nodb --eval 'require("net").createServer(peer => peer.on("error", () => {}).end("empty\n"))
        .listen('"$empty_port"');
        while (!require("fs").existsSync("/tmp/is-member")) sleep(500); quit()'
      }
      await_other_voters /tmp/vote
    fi

    role() { hello 2> /dev/null | grep -ao 'isWritablePrimary .'; }
    apply() { answer=$(role) && { [ "$answer" != 'isWritablePrimary 1' ] || shell --nodb "$here/accounts.js"; }; }

    remove_former_members() {
      replicas=$(cat "$replicas_file") former=
      words=$(hello 2> /dev/null | grep -aoE "isWritablePrimary 1|$DATABASE-[0-9]+\.$DOMAIN")
      if [ "${POD_NAME##*-}" -ge "$replicas" ] || ! grep -q isWritablePrimary <<< "$words"; then return; fi
      for host in $(grep -F . <<< "$words"); do
        pod=${host%%.*}
        if [ "${pod##*-}" -ge "$replicas" ] && ! is_open "$host" 27017; then former="$former $host"; fi
      done
      [ -z "$former" ] || FORMER=$former shell --nodb "$here/remove-members.js"
    }
    while sleep 10; do remove_former_members || true; done &
    {
      until (: < /dev/tcp/127.0.0.1/27017) 2> /dev/null; do sleep 1; done
      until shell "$LOCAL" "$here/join.js"; do sleep 5; done
      touch /tmp/is-member
      [ -z "${EXPORTER_PASSWORD:-}" ] || until shell --nodb "$here/exporter.js"; do sleep 5; done
      watch_accounts role apply
    } &
    supervise mongod "$@"
immutable: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mongodb
  name: shop-settings
data:
  mongod.conf: |
    storage.dbPath: /data/db
    net.bindIpAll: true
    security.keyFile: /tmp/key
immutable: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  annotations:
    cdk8s-stateful/applied-live: shop-accounts,shop-configuration/replicas
    cdk8s-stateful/credentials: shop
    cdk8s-stateful/engine: mongodb
    cdk8s-stateful/leaving: minority
    cdk8s-stateful/quorum: majority
    cdk8s-stateful/readiness: majority
    cdk8s-stateful/start: 5f97b7d569
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mongodb
  name: shop
spec:
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: mongodb
  serviceName: shop-headless
  template:
    metadata:
      annotations:
        cdk8s-stateful/configuration: cf814e57715b88c033f2ab85a5abba7f7a4fdb3edec4c297bd102e6f58fedcbd
        cdk8s-stateful/scripts: 4d96703f8bf560b66ad657595b6811862d79ce44ae56fccd3db772c8cfa294fb
      labels:
        app.kubernetes.io/instance: shop
        app.kubernetes.io/name: mongodb
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels:
                  app.kubernetes.io/instance: shop
                  app.kubernetes.io/name: mongodb
              topologyKey: kubernetes.io/hostname
      automountServiceAccountToken: false
      containers:
        - args:
            - --replSet=shop
            - --config=/etc/mongod-settings/mongod.conf
          command:
            - bash
            - /pinned-scripts/start.sh
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_HOST
              value: $(POD_NAME).shop-headless
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: DATABASE
              value: shop
            - name: DOMAIN
              value: shop-headless.$(NAMESPACE).svc
            - name: HOST
              value: $(POD_NAME).$(DOMAIN)
            - name: CERTIFICATES
              value: ""
            - name: HOME
              value: /tmp
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  key: password
                  name: shop
            - name: KEY
              valueFrom:
                secretKeyRef:
                  key: keyfile
                  name: shop
          image: mongo:8.0
          imagePullPolicy: IfNotPresent
          livenessProbe:
            failureThreshold: 6
            tcpSocket:
              port: 27017
          name: mongodb
          ports:
            - containerPort: 27017
              name: client
          readinessProbe:
            exec:
              command:
                - bash
                - /pinned-scripts/ready.sh
            failureThreshold: 3
            periodSeconds: 5
            timeoutSeconds: 10
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            seccompProfile:
              type: RuntimeDefault
          startupProbe:
            failureThreshold: 1800
            periodSeconds: 2
            tcpSocket:
              port: 27017
          volumeMounts:
            - mountPath: /data/db
              name: data
            - mountPath: /scripts
              name: configuration
              readOnly: true
            - mountPath: /pinned-scripts/start.sh
              name: configuration
              readOnly: true
              subPath: start.sh
            - mountPath: /pinned-scripts/join.js
              name: configuration
              readOnly: true
              subPath: join.js
            - mountPath: /pinned-scripts/remove-members.js
              name: configuration
              readOnly: true
              subPath: remove-members.js
            - mountPath: /pinned-scripts/accounts.js
              name: configuration
              readOnly: true
              subPath: accounts.js
            - mountPath: /pinned-scripts/certificates.js
              name: configuration
              readOnly: true
              subPath: certificates.js
            - mountPath: /pinned-scripts/exporter.js
              name: configuration
              readOnly: true
              subPath: exporter.js
            - mountPath: /pinned-scripts/ready.sh
              name: configuration
              readOnly: true
              subPath: ready.sh
            - mountPath: /etc/mongod-settings
              name: settings
              readOnly: true
            - mountPath: /accounts
              name: accounts
              readOnly: true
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
      terminationGracePeriodSeconds: 300
      volumes:
        - configMap:
            name: shop-configuration
          name: configuration
        - configMap:
            name: shop-settings
          name: settings
        - name: accounts
          projected:
            sources:
              - configMap:
                  name: shop-accounts
                  optional: true
              - secret:
                  name: shop-accounts
                  optional: true
              - secret:
                  items:
                    - key: password
                      path: admin/password
                  name: shop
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
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mongodb
  name: shop-disruption-budget
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: shop
      app.kubernetes.io/name: mongodb
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mongodb
  name: shop-client
spec:
  ports:
    - name: client
      port: 27017
  selector:
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: mongodb
  type: ClusterIP
