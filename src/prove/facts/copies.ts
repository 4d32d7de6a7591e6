/** The copies that a write has before it is acknowledged, and whether one of them outlasts the outage. */
import {
  ADD_BACKUPS,
  against,
  assumed,
  type Finder,
  type Finding,
  lostPlace,
  type Question,
  read,
  unknown,
} from './fact';
import { takesNoWrites } from '../../manifest/follows';
import { declaring, type Replication, replicationOf, declarationOf } from './replication';
import { isDatabase } from '../../subject/database';
import { fullestOf } from '../../subject/fullest';
import { outcomeAfter } from '../losses';
import { FOR_CLIENTS, type Form, type Gap } from '../losses/forms';
import { podText } from '../rules/pod-text';
import { serversOf } from '../rules/servers';

const HOLDERS: { readonly [copies in Form['copies']]: string } = {
  two: 'two servers have',
  majority: 'a majority of the members has',
  shard: 'at least two servers have',
  all: 'each member has',
};

const beforeAnswer = ({ copies }: Form): string => `${HOLDERS[copies]} each write before it is acknowledged`;

/** Advice that only clients can follow changes no verdict. */
export const inManifests = ({ better }: Pick<Gap, 'better'>): string | undefined =>
  Object.values(FOR_CLIENTS).some((advice) => advice === better) ? undefined : better;

const lost = (gap: Gap, { subject }: Question): Finding =>
  against(`acknowledged writes can be lost, because ${gap.why}`, inManifests(gap), [subject.manifest]);

function withoutEvidence({ subject, manifests }: Question): Finding {
  const sources = [subject.manifest];
  const { engine } = serversOf(subject, manifests).find((server) => server.engine.replicates) ?? {};
  const { text, isWhole } = podText(subject, manifests);
  if (engine !== undefined && isWhole && !engine.replicates!.test(text))
    return against(
      `nothing in the files sets up replication, so each pod is a separate ${engine.name} server with data of its own`,
      'configure replication and failover, or use a StatefulDatabase',
      sources,
    );
  return unknown('nothing shows that the members replicate their writes and fail over', declaring(subject), sources);
}

/** The settings give only the default number of copies, and only to new data. */
const ofClients = ({ shard }: Form, condition: string | undefined): Finding[] => [
  ...(shard === undefined ? [] : [assumed(`each ${shard} has three copies`)]),
  ...(condition === undefined ? [] : [assumed(`clients write ${condition}`)]),
];

function ofOthers(question: Question, { source, form, replicator, server }: Replication): Finding[] {
  const { stated, subject, manifests } = question;
  const place = lostPlace(stated);
  if (form.unreplicated) return [lost(form.unreplicated, question)];
  if (form.unread) return [unknown(form.unread.why, `${form.unread.better}. Or, ${declaring(subject)}`)];
  if (source === 'annotation') return [assumed(beforeAnswer(form))];
  const { most } = fullestOf(place, subject, manifests);
  const mayHaveAll = most > 1 && form.copies !== 'majority';
  const isAware =
    place === 'zone' && 2 * most < subject.replicas && replicator?.zoneAware?.test(server!.settings.everything);
  if (mayHaveAll && !isAware && declarationOf(subject) === undefined) {
    const why = `one ${place} can have ${most} members, and so all copies of a write`;
    return [unknown(why, `give each member a ${place} of its own. Or, ${declaring(subject)}`)];
  }
  const isPatroni = form.name.startsWith('postgresql');
  return [
    read(beforeAnswer(form), [subject.manifest]),
    assumed(
      `the ${subject.replicas} pods have joined one cluster${form.copies === 'majority' ? ' as its only voters' : ''}`,
    ),
    ...(isPatroni ? [assumed('patronictl show-config has the settings of the manifests')] : []),
    ...(mayHaveAll ? [assumed(`the server keeps the copies of each write in different ${place}s`)] : []),
    ...ofClients(form, form.condition),
  ];
}

const ONLY_OF_DATABASES =
  'the checker knows how long writes wait for a copy only for a StatefulDatabase with a built-in engine and a server, and for volumes with backups';

export const copies: Finder = (question) => {
  const { stated, subject, manifests } = question;
  if (takesNoWrites(subject.manifest))
    return [
      unknown('a follower takes no writes, and may lack the latest ones of its source', 'state this for its source'),
    ];
  const replication = replicationOf(subject, manifests);
  const outcome = outcomeAfter(stated.outage!, subject, manifests);
  if (outcome === undefined) {
    if (stated.id !== 'stated/loses-at-most')
      return replication ? ofOthers(question, replication) : [withoutEvidence(question)];
    const advice = isDatabase(subject) ? 'give the checker all files of the database, or remove the line' : ADD_BACKUPS;
    return [unknown(ONLY_OF_DATABASES, advice)];
  }
  if (outcome.writes !== 'kept') return [lost({ why: outcome.why!, better: outcome.better }, question)];
  const how =
    outcome.keptBy === 'copies'
      ? beforeAnswer(replication!.form)
      : 'the volume has each write before it is acknowledged';
  const isReason = stated.id === 'stated/loses-at-most';
  return [
    isReason
      ? { ...read(`no acknowledged write is lost: ${how}`, [subject.manifest]), figures: { seconds: 0 } }
      : read(how, [subject.manifest]),
    ...(outcome.keptBy === 'copies' ? ofClients(replication!.form, outcome.why) : []),
    ...(outcome.keptBy === 'copies' && subject.replicas === 2 && replication!.form.needsStandby === false
      ? [assumed('the standby is up, because the primary of two servers commits alone without it')]
      : []),
    ...(stated.outage === 'zone' && replication?.form.needsStandby && fullestOf('zone', subject, manifests).most > 1
      ? [assumed('a standby in another zone than the primary is up, and has become the synchronous one')]
      : []),
  ];
};
