import { Image } from '../../nodes/image';
import { SEARCH_LOGGING } from '../search/logging';
import { withOpenFiles } from '../search/open-files';
import { exporter } from '../shared/exporter';
import { standIn } from '../shared/official-images';
import { installed } from '../shared/servers';
import { toolImage } from '../shared/tool-images';

const HOME = '/usr/share/elasticsearch';

/**
 * The entry point of the Docker image: https://github.com/elastic/elasticsearch/tree/main/distribution/docker/src/docker/bin. It sets the initial password.
 * The server itself reads settings from variables with a dot in their name.
 */
const ENTRYPOINT = `#!/bin/bash
set -e
cd ${HOME}
if [ -n "$ELASTIC_PASSWORD" ]; then echo "$ELASTIC_PASSWORD" | elasticsearch-keystore add --force --stdin bootstrap.password; fi
exec elasticsearch`;

const image = (server: string): Image =>
  withOpenFiles({
    folders: {
      ...Object.fromEntries(
        ['bin', 'lib', 'modules', 'plugins'].map((name) => [`${HOME}/${name}`, `${server}/${name}`]),
      ),
      '/opt/elasticsearch/config': `${server}/config`,
      '/opt/java': `${installed('java')}/programs`,
    },
    users: { elasticsearch: 1000 },
    user: 1000,
    environment: { CLI_JAVA_OPTS: '-XX:TieredStopAtLevel=1' },
    build: `ln -sf bash /usr/bin/sh; cd ${HOME}
    ln -s /opt/java/lib/jvm jdk
    cp -r /opt/elasticsearch/config .
    mkdir -p config/jvm.options.d data logs
    echo -XX:TieredStopAtLevel=1 > config/jvm.options.d/quick.options
    cat > config/log4j2.properties <<'END'\n${SEARCH_LOGGING}\nEND
    cat > /usr/local/bin/docker-entrypoint.sh <<'END'\n${ENTRYPOINT}\nEND
    chmod 755 /usr/local/bin/docker-entrypoint.sh
    chown -R 1000:0 config data logs`,
    entrypoint: ['/bin/tini', '--', '/usr/local/bin/docker-entrypoint.sh'],
    command: ['eswrapper'],
  });

/** The stand-in for an image that the manifests name. */
export const elasticsearchImage = (name: string): Image =>
  toolImage(name) ??
  (name.includes('exporter')
    ? exporter('elasticsearch_exporter')
    : standIn(
        'docker.elastic.co/elasticsearch/elasticsearch:9.5.2',
        image(installed(name.endsWith(':8.19.0') ? 'elasticsearch-8.19' : 'elasticsearch')),
      ));
