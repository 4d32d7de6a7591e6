import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { installedBy } from '../../engines/shared/servers';
import { withJava } from '../../engines/shared/tool-images';
import { Image } from '../../nodes/image';
import { copyStep, nodeImage, NPM_INSTALL } from '../images';

export const VERSIONS: { readonly [client: string]: string } = {
  ...JSON.parse(readFileSync(join(__dirname, 'package.json'), 'utf8')).dependencies,
  psycopg: '3.3.11',
  jdbc: '42.7.15',
  pgx: '5.14.1',
};

/** The commands of the clients that are not for Node. */
export const PROGRAMS: { readonly [client: string]: readonly string[] } = {
  psycopg: ['python3', '-c', 'import os, psycopg; psycopg.connect(os.environ["DATABASE_URL"]).execute("SELECT 1")'],
  jdbc: ['java', '-XX:TieredStopAtLevel=1', '-cp', 'postgresql.jar:.', 'Jdbc'],
  pgx: ['./pgx'],
};

const copy = (name: string): string => copyStep(join(__dirname, name));

/** Prisma would download its engine for migrations, which no registry has. */
const STEPS = `${['package.json', 'Jdbc.java', 'pgx.go'].map(copy).join('\n')}
  ${NPM_INSTALL}
  for provider in postgresql mysql; do
    printf 'datasource db {\n provider = "%s"\n}\ngenerator js {\n provider = "prisma-client-js"\n output = "%s"\n}\n' \
      $provider $provider > schema.prisma
    CHECKPOINT_DISABLE=1 PRISMA_SCHEMA_ENGINE_BINARY=/bin/true node_modules/.bin/prisma generate
  done
  python3 -m pip install --quiet --root-user-action=ignore --target . --python-version 3.11 --only-binary :all: \
    'psycopg[binary]==${VERSIONS.psycopg}' typing-extensions
  mvn -q -B dependency:copy -Dartifact=org.postgresql:postgresql:${VERSIONS.jdbc} -DoutputDirectory=. -Dmdep.stripVersion
  javac --release 17 Jdbc.java
  go mod init pgx
  go get github.com/jackc/pgx/v5@v${VERSIONS.pgx}
  CGO_ENABLED=0 go build -buildvcs=false -trimpath -o pgx pgx.go`;

export function driversImage(): Image {
  return { ...nodeImage(installedBy('drivers', STEPS)), ...withJava(), build: `cd /app\n${copy('node.js')}` };
}
