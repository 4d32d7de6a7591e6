#!/bin/bash
# Starts a node, run with -e. The entry point of the image expects its own folder of settings, and the node reads
# certificates only below the folder in use.
# Values: home, has_password. Variables: ES_PATH_CONF, PASSWORD.
rm -f /tmp/joined "$ES_PATH_CONF/elasticsearch.keystore"
for file in jvm.options log4j2.properties; do
  [ -e "$ES_PATH_CONF/$file" ] || cp "$home/config/$file" "$ES_PATH_CONF"
done
if [ "$has_password" = true ]; then echo "$PASSWORD" | elasticsearch-keystore add --force --stdin bootstrap.password; fi
exec elasticsearch
