import { type Parts, one, saidBy } from './server';

const said = (container: string, parts: Parts = {}): string[] =>
  saidBy('hygiene/folder-mode')('postgres:18.1-trixie', {
    container,
    mounts: '{name: data, mountPath: /var/lib/postgresql}',
    pod: 'securityContext: {runAsUser: 999, fsGroup: 999}',
    ...parts,
  });
const SERVER = 'command: [postgres, -c, fsync=on]';
const ON_MISMATCH = { pod: 'securityContext: {fsGroup: 999, fsGroupChangePolicy: OnRootMismatch}' };
const withInit = (command: string): Parts => ({
  pod: `securityContext: {fsGroup: 999}, initContainers: [{name: a, image: "a:1", command: ${command}, volumeMounts: [{name: data, mountPath: /d}]}]`,
});

it.each<[string, Parts, string]>([
  [SERVER, {}, 'error'],
  ['command: [sh, -c, "exec postgres"]', {}, 'warning'],
  ['command: [bash, -ec, "initdb; pg_ctl start"]', {}, 'warning'],
  [SERVER, withInit('[sh, -c, "chown -R 999 /d"]'), 'error'],
  ['command: [postgres, -D, /var/lib/postgresql]', ON_MISMATCH, 'error'],
])('reports %s with %j', (container, parts, severity) => {
  expect(said(container, parts)).toEqual(one(severity, 'does not start a second time'));
});

it.each<[string, Parts]>([
  ['args: [postgres, -c, fsync=on]', {}],
  ['command: [sh, -c, "exec docker-entrypoint.sh postgres"]', {}],
  ['command: [sh, -c, "chmod 700 $PGDATA; exec postgres"]', {}],
  ['command: [sh, -c, "psql -U postgres -h db"]', {}],
  ['command: [/start.sh]', {}],
  ['command: [sh, -c, "initdb\\nchmod 700 $PGDATA\\nexec postgres"]', {}],
  [SERVER, { pod: '' }],
  [SERVER, ON_MISMATCH],
  [SERVER, withInit('[/prepare.sh]')],
  [SERVER, { claim: 'accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}' }],
])('accepts %s with %j', (container, parts) => expect(said(container, parts)).toEqual([]));
