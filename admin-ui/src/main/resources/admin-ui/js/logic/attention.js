// The one list of problems and pending work. Home shows it, and the header summarizes it.
/** @import { Result, Schema } from '../api/types.js' */
/** @import { Status, Verdict } from './health.js' */
import { memberProblems, verdictOf } from './health.js';
import { isScheduled } from './rollout.js';

/** @typedef {Result<'listAttention'>} Work */
/** @typedef {NonNullable<Work['crashes']>[number]} Crash */
/** @typedef {NonNullable<Status['warnings']>[number]} Warning */
/**
 * @typedef {{kind: 'crash', crash: Crash}
 *   | {kind: 'rollout', rollout: Schema<'Rollout'>}
 *   | {kind: 'rejected', rejected: Work['rejected'][number]}
 *   | {kind: 'review', review: Work['reviews'][number]}
 *   | {kind: 'gray', gray: NonNullable<Work['grayReleases']>[number]}
 *   | {kind: 'omitted', namespace: string, count: number}
 *   | {kind: 'members' | 'deadlocks', verdict: Verdict}
 *   | {kind: 'warning', warning: Warning}
 *   | {kind: 'unknown', error: Error}} Subject
 */
/** A plain item is in progress and needs no action from this user. @typedef {Subject & {tone: 'bad'|'warn'|'plain'}} Item */

const TONES = ['bad', 'warn', 'plain'];

/** @param {Item['tone']} tone @param {Subject} subject @return {Item} */
const itemOf = (tone, subject) => ({ tone, ...subject });

/** @param {Item} item */
export const needsAttention = item => item.tone !== 'plain';

/**
 * An approved request with a start time does nothing until a user schedules it. After any decision, and after a
 * conflicting release, the next step is the author's.
 * @param {Work['reviews'][number]} review @param {string} user
 */
function isWaitingForUser(review, user) {
  const { actions, schedule, approvalsMissing, author, requestAuthors = [author] } = review;
  return (
    actions?.includes('approve') ||
    schedule === 'missed' ||
    (schedule === 'not-scheduled' && !approvalsMissing) ||
    (requestAuthors.includes(user) && Boolean(review.declined || review.approvedBy || review.outdated))
  );
}

/** @param {Schema<'Rollout'>} rollout */
const startOf = rollout => (isScheduled(rollout) && rollout.at ? Date.parse(rollout.at) : 0);

/** @param {Work} work @param {string} user */
function workItems({ crashes = [], rollouts, rejected, reviews, grayReleases = [], omitted = {} }, user) {
  return [
    ...crashes.map(crash => itemOf('bad', { kind: 'crash', crash })),
    ...rollouts
      .toSorted((a, b) => startOf(a) - startOf(b))
      .map(rollout =>
        itemOf(!rollout.active ? 'bad' : rollout.state === 'paused' ? 'warn' : 'plain', { kind: 'rollout', rollout }),
      ),
    ...rejected.map(one => itemOf('bad', { kind: 'rejected', rejected: one })),
    ...reviews.map(review => itemOf(isWaitingForUser(review, user) ? 'warn' : 'plain', { kind: 'review', review })),
    ...grayReleases.map(gray => itemOf('plain', { kind: 'gray', gray })),
    // Any of these may be a failure.
    ...Object.entries(omitted).map(([namespace, count]) => itemOf('warn', { kind: 'omitted', namespace, count })),
  ];
}

/** @param {Status} status */
function clusterItems(status) {
  const { warnings = [] } = status;
  const members = memberProblems(status);
  const deadlocks = Object.entries({ deadlocks: 'deadlock', possibleDeadlocks: 'possible-deadlock' })
    .map(([word, kind]) => verdictOf('warn', word, { n: warnings.filter(warning => warning.kind === kind).length }))
    .filter(verdict => verdict.values.n);
  // Other items cover these. Unlike its item, the warning about a rollout outlasts the correction.
  const covered = ['deadlock', 'possible-deadlock', 'rollout', 'server-down', 'disk-full'];
  return [
    ...members.map(verdict => itemOf('warn', { kind: 'members', verdict })),
    ...deadlocks.map(verdict => itemOf('warn', { kind: 'deadlocks', verdict })),
    ...warnings
      .filter(({ kind }) => !covered.includes(kind))
      .map(warning => itemOf('warn', { kind: 'warning', warning })),
  ];
}

/**
 * Returns the items, most urgent first.
 * @param {Status|null} status null if the user may not view the cluster
 * @param {Work|null} work the last response
 * @param {Error|null} error why the work could not be refreshed
 * @param {string} user the name of the signed-in user
 */
export const attentionItems = (status, work, error, user = '') =>
  [
    ...(status ? clusterItems(status) : []),
    ...(work ? workItems(work, user) : []),
    ...(error && status?.serving !== false ? [itemOf('warn', { kind: 'unknown', error })] : []),
  ].sort((a, b) => TONES.indexOf(a.tone) - TONES.indexOf(b.tone));

/**
 * Summarizes the list for the header. An outage takes precedence, and a single problem of the cluster is named.
 * @param {Verdict} cluster
 * @param {Item[]|null} items null while loading
 */
export function summarize(cluster, items) {
  if (cluster.level === 'bad') return cluster;
  if (!items) return verdictOf('flat', 'asking');
  const urgent = items.filter(needsAttention);
  const [first] = urgent;
  if (!first) return cluster;
  if (urgent.length === 1 && 'verdict' in first) return first.verdict;
  return verdictOf(first.tone === 'bad' ? 'bad' : 'warn', 'attention', { n: urgent.length });
}
