# What the official images contain, read from their Dockerfiles. `source` is a repository on GitHub and its commit.
# The commits of PgBouncer, rclone, redis_exporter, NATS and Elasticsearch are those of earlier tags.
# An image has more programs than its list: add one only if the Dockerfile or the base image provides it.
# Variables that only identify a download are left out. The suite `kind` compares each entry with the real image.
programs:
  - &common >-
    [ awk base64 basename cat chgrp chmod chown cksum cp cut date dd df dirname du echo egrep env expr false fold
    grep head id install ln ls md5sum mkdir mkfifo mktemp mv nproc od paste printenv printf pwd readlink
    realpath rm rmdir sed seq sh sha1sum sha256sum sha512sum shuf sleep sort stat stty sync tac tail tee test
    timeout touch tr true truncate uname uniq wc whoami yes
  - &gzip gzip gunzip zcat
  - &procps free kill pgrep pkill ps top
  - &utilities [*gzip, cmp diff fallocate find getopt hostname logger pidof setsid tar which xargs]
  - &busybox [*common, *utilities, *procps, ash busybox hexdump ip killall nc netstat nslookup wget xxd]
  - &alpine [*busybox, getent]
  - &gnu [*common, bash comm getconf getent join ldd locale nice nohup split stdbuf]
  # Oracle Linux slim, UBI minimal and Amazon Linux have no diffutils, hostname or util-linux.
  - &rpm [*gnu, curl]
  # Also Ubuntu.
  - &debian [*gnu, *utilities, dash flock ionice ldconfig mountpoint perl setpriv su]
  - &mariadb >-
    galera_recovery gawk ip lsof mariadb mariadb-admin mariadb-backup mariadb-binlog mariadb-check mariadb-dump
    mariadb-install-db mariadb-slap mariadb-tzinfo-to-sql mariadb-upgrade mariadbd mbstream my_print_defaults openssl
    resolveip rsync socat ss wsrep_sst_common wsrep_sst_mariabackup wsrep_sst_rsync
  - &postgres >-
    createdb createuser dropdb dropuser initdb openssl pg_amcheck pg_archivecleanup pg_basebackup pg_checksums pg_config
    pg_controldata pg_ctl pg_dump pg_dumpall pg_isready pg_receivewal pg_recvlogical pg_resetwal pg_restore pg_rewind
    pg_upgrade pg_verifybackup pg_waldump pgbench postgres psql reindexdb vacuumdb
  - &redis redis-benchmark redis-check-aof redis-check-rdb redis-cli redis-sentinel redis-server
environments:
  - &temurin JAVA_HOME=/opt/java/openjdk LANG=en_US.UTF-8 LANGUAGE=en_US:en LC_ALL=en_US.UTF-8
images:
  postgres:17-trixie:
    source: docker-library/postgres@6edb0a8c
    programs: [*debian, *postgres]
    env: PATH=$PATH:/usr/lib/postgresql/17/bin LANG=en_US.utf8 PG_MAJOR=17 PGDATA=/var/lib/postgresql/data
    volumes: /var/lib/postgresql/data
  postgres:18-trixie:
    source: docker-library/postgres@6edb0a8c
    programs: [*debian, *postgres]
    env: PATH=$PATH:/usr/lib/postgresql/18/bin LANG=en_US.utf8 PG_MAJOR=18 PGDATA=/var/lib/postgresql/18/docker
    volumes: /var/lib/postgresql
  percona/percona-distribution-postgresql:17.12.1-4:
    source: percona/percona-docker@5c654083
    programs: [*rpm, patroni pgbackrest python3.12]
    env: PATH=/pgdata:/usr/pgsql-17/bin:$PATH PGDATA=/data/db PGROOT=/usr/pgsql-17 OS_VER=el9 container=oci
    volumes: /backrestrepo /data/db /pgconf /pgdata /pgwal /sshd
  ghcr.io/cloudnative-pg/pgbouncer:1.26.2:
    source: cloudnative-pg/pgbouncer-containers@7b391dfa
    programs: [*debian, openssl pg_isready pgbouncer psql]
  valkey/valkey:9.1:
    source: valkey-io/valkey-container@13bd5b47
    programs: [*debian, *redis, valkey-benchmark valkey-check-aof valkey-check-rdb valkey-cli valkey-server]
    workdir: /data
  redis:8.0:
    source: redis/docker-library-redis@f13e0766
    programs: [*debian, *redis]
    workdir: /data
    volumes: /data
  mysql:9.7:
    source: docker-library/mysql@7f30fdb0
    programs: [*rpm, *gzip, find my_print_defaults mysql mysql_tzinfo_to_sql mysqladmin mysqld mysqldump openssl tar xargs]
    env: MYSQL_MAJOR=9.7
    volumes: /var/lib/mysql
  mariadb:11.8:
    source: MariaDB/mariadb-docker@1b6429ba
    programs: [*debian, *procps, *mariadb]
    env: LANG=C.UTF-8
    volumes: /var/lib/mysql
  mariadb:10.11:
    source: MariaDB/mariadb-docker@1b6429ba
    programs: [*debian, *procps, *mariadb, mariabackup mysql mysql_install_db mysqladmin mysqlcheck mysqld mysqldump]
    env: LANG=C.UTF-8
    volumes: /var/lib/mysql
  mongo:8.0:
    source: docker-library/mongo@2c69a57b
    programs: &mongo [*debian, *procps, mongod mongodump mongorestore mongosh openssl]
    env: HOME=/data/db MONGO_MAJOR=8.0 GLIBC_TUNABLES=glibc.pthread.rseq=0
    volumes: /data/configdb /data/db
  mongo:7.0:
    source: docker-library/mongo@2c69a57b
    programs: *mongo
    env: HOME=/data/db MONGO_MAJOR=7.0
    volumes: /data/configdb /data/db
  gcr.io/etcd-development/etcd:v3.7.1:
    source: etcd-io/etcd@c34dc7ee
    programs: etcd etcdctl etcdutl
    env: SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt
    workdir: /var/lib/etcd/
  nats:2.14.7: { source: nats-io/nats-docker@aa0caa57, programs: nats-server, env: 'PATH=$PATH:/' }
  nats:2.14.7-alpine: { source: nats-io/nats-docker@aa0caa57, programs: [*alpine, nats-server] }
  natsio/nats-box:0.19.2:
    source: nats-io/nats-box@5135f4ac
    programs: [*alpine, nats]
    env: NKEYS_PATH=/nsc/nkeys XDG_DATA_HOME=/nsc XDG_CONFIG_HOME=/nsc/.config
    workdir: /root
  rabbitmq:4.3:
    source: docker-library/rabbitmq@9193c1de
    programs:
      - [*debian, *procps, epmd erl escript openssl rabbitmq-defaults rabbitmq-diagnostics rabbitmq-env]
      - rabbitmq-plugins rabbitmq-queues rabbitmq-server rabbitmq-streams rabbitmq-upgrade rabbitmqctl
    env: >-
      PATH=/opt/rabbitmq/sbin:/opt/erlang/bin:/opt/openssl/bin:$PATH HOME=/var/lib/rabbitmq RUNNING_UNDER_SYSTEMD=true
      RABBITMQ_DATA_DIR=/var/lib/rabbitmq RABBITMQ_HOME=/opt/rabbitmq LANG=C.UTF-8 LANGUAGE=C.UTF-8 LC_ALL=C.UTF-8
      ERLANG_INSTALL_PATH_PREFIX=/opt/erlang OPENSSL_INSTALL_PATH_PREFIX=/opt/openssl
    volumes: /var/lib/rabbitmq
  apache/kafka:4.3.1:
    source: apache/kafka@1eb76443
    programs: [*alpine, bash comm java join keytool nohup openssl split stdbuf]
    env: [*temurin, 'PATH=/opt/java/openjdk/bin:$PATH']
    volumes: /etc/kafka/secrets /mnt/shared/config /var/lib/kafka/data
  zookeeper:3.9.4:
    source: 31z4/zookeeper-docker@52a83649
    programs: [*debian, *procps, java keytool nc openssl zkCli.sh]
    env:
      - *temurin
      - PATH=/opt/java/openjdk/bin:$PATH:/apache-zookeeper-3.9.4-bin/bin ZOOCFGDIR=/conf ZOO_CONF_DIR=/conf
      - ZOO_DATA_DIR=/data ZOO_DATA_LOG_DIR=/datalog ZOO_LOG_DIR=/logs ZOO_TICK_TIME=2000 ZOO_INIT_LIMIT=5
      - ZOO_SYNC_LIMIT=2 ZOO_AUTOPURGE_PURGEINTERVAL=0 ZOO_AUTOPURGE_SNAPRETAINCOUNT=3 ZOO_MAX_CLIENT_CNXNS=60
      - ZOO_STANDALONE_ENABLED=true ZOO_ADMINSERVER_ENABLED=true
    workdir: /apache-zookeeper-3.9.4-bin
    volumes: /data /datalog /logs
  cassandra:5.0:
    source: docker-library/cassandra@7b9da8f4
    programs: [*debian, *procps, cassandra cqlsh java keytool nodetool python3 sstableloader]
    env: >-
      PATH=/opt/cassandra/bin:/opt/java/openjdk/bin:$PATH JAVA_HOME=/opt/java/openjdk CASSANDRA_HOME=/opt/cassandra
      CASSANDRA_CONF=/etc/cassandra
    volumes: /var/lib/cassandra
  opensearchproject/opensearch:3.4.0:
    source: opensearch-project/opensearch-build@176ece07
    programs: [*rpm, *gzip, java keytool tar which]
    env: >-
      PATH=$PATH:/usr/share/opensearch/jdk/bin:/usr/share/opensearch/bin JAVA_HOME=/usr/share/opensearch/jdk
      LD_LIBRARY_PATH=/usr/share/opensearch/plugins/opensearch-knn/lib
    workdir: /usr/share/opensearch
  docker.elastic.co/elasticsearch/elasticsearch:9.5.2:
    source: elastic/dockerfiles@e25a4db7
    programs:
      - [*rpm, docker-entrypoint.sh find tini xargs elasticsearch elasticsearch-cli elasticsearch-env]
      - elasticsearch-env-from-file elasticsearch-keystore elasticsearch-node elasticsearch-users
    env: PATH=/usr/share/elasticsearch/bin:$PATH ELASTIC_CONTAINER=true SHELL=/bin/bash container=oci
    workdir: /usr/share/elasticsearch
  busybox:1.37.0-musl: { source: docker-library/busybox@01ee9862, programs: [*busybox, httpd] }
  curlimages/curl:8.23.0:
    source: curl/curl-container@96c8e58a
    programs: [*alpine, curl]
    env: CURL_CA_BUNDLE=/cacert.pem
    workdir: /home/curl_user
  haproxy:3.2:
    source: docker-library/haproxy@ec437dd2
    programs: [*debian, haproxy openssl socat]
    workdir: /var/lib/haproxy
  rclone/rclone:1.76.1:
    source: rclone/rclone@64ab1ac3
    programs: [*alpine, rclone]
    env: XDG_CONFIG_HOME=/config
    workdir: /data
  restic/restic:0.20.0: { source: restic/restic@v0.20.0, programs: [*alpine, flock jq nice restic] }
  quay.io/prometheuscommunity/postgres-exporter:v0.19.0:
    { source: prometheus-community/postgres_exporter@dbb1987e, programs: [*busybox, postgres_exporter] }
  quay.io/prometheuscommunity/elasticsearch-exporter:v1.9.0:
    { source: prometheus-community/elasticsearch_exporter@9bc4295d, programs: [*busybox, elasticsearch_exporter] }
  prom/mysqld-exporter:v0.18.0: { source: prometheus/mysqld_exporter@55c0976b, programs: [*busybox, mysqld_exporter] }
  oliver006/redis_exporter:v1.100.0-alpine: { source: oliver006/redis_exporter@cd5941f1, programs: *alpine }
  percona/mongodb_exporter:0.47.2: { source: percona/mongodb_exporter@12667a15, programs: [] }
  natsio/prometheus-nats-exporter:0.20.1: { source: nats-io/prometheus-nats-exporter@2fdbfd7e, programs: [] }
  ghcr.io/open-telemetry/opentelemetry-operator/autoinstrumentation-java:2.30.0:
    { source: open-telemetry/opentelemetry-operator@00fa3757, programs: *busybox }
