import { Yaml } from 'cdk8s';
import { Database, PODS } from './database';
import { Disaster, Scene } from './disaster';
import { releasedLibrary } from './released-library';
import * as present from '../../src';
import { outcome } from '../edits/outcome';

/** Each changes when its server restarts. */
function runsOf({ cluster }: Database): string[] {
  return PODS.map((name) => cluster.pod(name)).map(({ metadata, restarts }) => `${metadata.uid} ${restarts}`);
}

/** `plan` has to pass the update, and to say whether the servers restart. */
async function update({ database }: Scene): Promise<void> {
  const old = database.synthesize();
  database.library = present;
  const updated = database.synthesize();
  const answer = outcome(Yaml.stringify(...old), Yaml.stringify(...updated));
  expect(['nothing', 'live', 'rolls']).toContain(answer);
  const before = runsOf(database);
  database.cluster.apply(updated);
  database.cluster.prune(old, updated);
  await database.settled();
  const restarted = runsOf(database).filter((run) => !before.includes(run));
  expect(restarted).toHaveLength(answer === 'rolls' ? PODS.length : 0);
}

async function updateAndRevert(scene: Scene): Promise<void> {
  const { database, recording } = scene;
  await update(scene);
  if (!database.target.revertsToRelease1) return;
  await recording.moreWrites(10);
  await database.prepareRevert();
  database.library = releasedLibrary('1.0.0');
  await database.deploy();
}

export const UPDATES: readonly Disaster[] = [
  { name: 'the library is updated from 1.0.0', release: '1.0.0', isUnencrypted: true, cause: updateAndRevert },
  { name: 'the library is updated from 1.1.0', release: '1.1.0', cause: update },
  { name: 'the library is updated from 1.2.0', release: '1.2.0', cause: update },
];
