// Starts a gray release once. The server accepts identical ones, and both the user and the browser resend a request
// whose response was lost. After the user had aborted one copy, the other would still deliver the values.
import * as api from '../api.js';
import { contentOf } from '../components/value.js';
import { stepOf } from '../logic/plan.js';

/** @import { Schema } from '../api/types.js' */
/** @import { Audience } from '../logic/audience.js' */
/** @import { Step } from '../logic/plan.js' */
/** @import { Signed } from './change.js' */
/** @typedef {Audience & {priority?: number}} Targets */
/** The gray releases that existed before a dialog's first attempt. @typedef {{earlier?: number[]}} Attempts */
/** @typedef {{user: string, targets: Targets, steps: Step[]}} Wanted */

/** @param {Targets} targets */
const canonical = ({ percent = 100, labels = {}, addresses = [], instances = [], priority = 0 }) =>
  JSON.stringify([percent, Object.entries(labels).map(String).toSorted(), addresses, instances.toSorted(), priority]);

/** @param {string} ns */
async function list(ns) {
  /** @type {{gray: Schema<'GrayRelease'>[]}} */
  const { gray } = await api.grayReleases(ns).catch(api.orIfAbsent({ gray: [] }));
  return gray;
}

/** @param {string} ns @param {number} number @param {Step[]} steps */
async function hasValues(ns, number, steps) {
  /** @type {{changes: {key: string, after: object, outdated: boolean}[]}} */
  const { changes } = await api.grayRelease(ns, number).catch(api.orIfAbsent({ changes: [] }));
  const values = new Map(changes.filter(one => !one.outdated).map(one => [one.key, contentOf(one.after)]));
  return (
    changes.length === steps.length &&
    steps.every(({ key, after }) => values.has(key) && stepOf(key, values.get(key), after).kind === 'same')
  );
}

/**
 * Returns the numbers of the user's gray releases that have these targets and values.
 * @param {string} ns @param {Wanted} wanted @param {number[]} ignored
 */
async function copiesOf(ns, { user, targets, steps }, ignored) {
  const copies = [];
  for (const release of await list(ns)) {
    // The server records an access token as "AUTHOR (IDENTITY)".
    const own = release.author === user || release.author.endsWith(` (${user})`);
    const similar = own && !ignored.includes(release.number) && canonical(release) === canonical(targets);
    if (similar && (await hasValues(ns, release.number, steps))) copies.push(release.number);
  }
  return copies;
}

/**
 * Retains the first copy, because a percentage selects other instances in each gray release, and the confirmation
 * showed those of the first.
 * @param {string} ns @param {number[]} copies @param {string} author
 */
async function abortLater(ns, copies, author) {
  const first = Math.min(...copies);
  for (const copy of copies) if (copy !== first) await api.abortGray(ns, copy, author).catch(api.orIfAbsent(null));
  return first;
}

/**
 * Returns the number of the gray release.
 * @param {string} ns @param {Signed} signed @param {Wanted} wanted @param {Attempts} attempts
 */
export async function startGray(ns, signed, wanted, attempts) {
  const { targets, steps } = wanted;
  const started = attempts.earlier ? await copiesOf(ns, wanted, attempts.earlier) : [];
  if (started.length) return abortLater(ns, started, signed.author);
  attempts.earlier ??= (await list(ns)).map(release => release.number);
  /** @type {{number: number}} */
  const { number } = await api.startGray(ns, { ...targets, ...signed, changes: api.toChanges(steps) });
  try {
    const resent = await copiesOf(ns, wanted, [...attempts.earlier, number]);
    return await abortLater(ns, [...resent, number], signed.author);
  } catch (e) {
    throw new api.NetworkError(String(e)); // the dialog then reports that the change may have been applied
  }
}
