import { differences } from './differences';
import { APPLICATION_IMAGE, imageNames, productionObjects, laptopObjects } from './objects';
import { imageRecord, RECORDED_IMAGES } from '../engines/shared/official-images';
import { shortName } from '../../src/constructs/toolkit/images/default-image';

test("each image of the laptop's and the production example has a record, except the reader's own", () => {
  const names = imageNames([...laptopObjects(), ...productionObjects()]);
  expect(names.filter((name) => !RECORDED_IMAGES.includes(shortName(name)))).toEqual([APPLICATION_IMAGE]);
});

test('the comparison finds a missing program and each changed setting', () => {
  const record = { ...imageRecord('mongo:7.0'), programs: ['mongod', 'node'] };
  const Env = ['HOME=/data/db', 'MONGO_VERSION=7.0.1', 'GLIBC_TUNABLES=glibc.pthread.rseq=0'];
  expect(differences(record, { Env, WorkingDir: '/data', Volumes: null }, ['usr/bin/mongod', 'opt/node'])).toEqual([
    'it lacks node',
    'GLIBC_TUNABLES is glibc.pthread.rseq=0, recorded: not set',
    'MONGO_MAJOR is not set, recorded: 7.0',
    'WORKDIR is /data, recorded: /',
    'VOLUME is not set, recorded: /data/configdb /data/db',
  ]);
});
