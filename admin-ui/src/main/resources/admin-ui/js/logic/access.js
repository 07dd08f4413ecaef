// Logic for users, roles, tokens and the audit log.

/** @typedef {{allowed: boolean, some: boolean, because: string}} Decision `some`: allowed for the target or for something under it */

/** Parses rules, one per line. @param {string} text */
export const parseRules = text => text.split('\n').map(line => line.trim()).filter(Boolean);

/** Returns a rule's resource. The default type is `config:`. @param {string} rule */
const targetIn = rule => {
  const target = rule.slice(rule.indexOf(' ') + 1).trim();
  return /^(config|lock|election|path):|^server$/.test(target) ? target : `config:${target}`;
};

/** Whether the resource pattern `wide` includes `target`. @param {string} wide @param {string} target */
const covers = (wide, target) => (wide.endsWith('*') ? target.startsWith(wide.slice(0, -1))
  : target === wide || wide.endsWith(':') ? target.startsWith(wide) : target.startsWith(`${wide.replace(/\/$/, '')}/`));

/** Returns the resources that are writable but not readable, which is usually a mistake. @param {string[]} rules */
export function writeOnlyTargets(rules) {
  const of = (/** @type {string} */ verb) => rules.filter(rule => rule.startsWith(`${verb} `)).map(targetIn);
  const seen = of('read');
  return of('write').filter(target => !seen.some(wide => covers(wide, target)));
}

/**
 * Returns the message key for a failed sign-in, or null to use the server's message.
 * @param {Error & {status?: number}} error
 */
export const signInErrorKey = error => ({ 401: 'signin.wrong', 429: 'signin.slow' })[error.status ?? 0] ?? null;

/** Like `signInErrorKey`, for the current password in a password change. @param {Error & {status?: number}} error */
export const passwordErrorKey = error => (error.status === 403 ? 'account.wrong' : signInErrorKey(error));

/** Returns a key's resource name, as used in permissions and audit records. @param {string} namespace @param {string} key */
export const keyTarget = (namespace, key) => `config:${namespace}/${key}`;

/**
 * Returns the names by which a filter finds an audit record.
 * @param {{target: string, targetName?: string, path?: string, namespace?: string, keys?: string[]}} record
 */
export const recordTargets = ({ target, targetName, path, namespace = '', keys = [] }) => [target, targetName, path, ...keys.map(key => keyTarget(namespace, key))];

/** The role of unauthenticated clients on the client port. */
export const ANONYMOUS = 'anonymous';

/** Roles that can be assigned to users and tokens. @param {{name: string}[]} roles */
export const assignableRoles = roles => roles.map(role => role.name).filter(name => name !== ANONYMOUS);

/** The built-in role that can edit one namespace. @param {string} namespace */
export const editorRole = namespace => `editor:${namespace}`;

/**
 * The built-in roles with which an application reads its namespaces, and acquires any lock or those of one scope.
 * @param {string[]} namespaces @param {boolean} anyLock @param {string} scope empty for none
 */
export const applicationRoles = (namespaces, anyLock, scope) =>
  [...namespaces.map(name => `${anyLock ? 'service' : 'reader'}:${name}`), ...(scope ? [`scope:${scope}`] : [])];

/** Returns what clients without credentials may do on the client port. @param {{name: string, rules: string[]}[]} roles */
export const anonymousRules = roles => roles.find(role => role.name === ANONYMOUS)?.rules ?? [];

/** Permission areas and their resource prefixes. @type {[area: string, starts: string[]][]} */
const AREAS = [['config', ['config:']], ['locks', ['lock:', 'election:']], ['tree', ['path:']], ['cluster', ['server']]];
const VERBS = ['read', 'write', 'backup', 'administer'];

/**
 * Groups rules by area and action. An empty name means all resources. `lock` is shown as write access to locks.
 * @param {string[]} rules
 * @return {{area: string, verb: string, names: string[]}[]}
 */
export function permissionGrid(rules) {
  const parts = rules.map(rule => [rule.slice(0, rule.indexOf(' ')), rule.slice(rule.indexOf(' ') + 1)]);
  return AREAS.flatMap(([area, starts]) => VERBS.map(verb => ({
    area, verb,
    names: parts.filter(([does, target]) => (does === 'lock' ? 'write' : does) === verb && starts.some(start => target.startsWith(start)))
      .map(([, target]) => target.replace(/^(config:|lock:|path:|server)/, '')),
  })));
}

const DAY_MS = 86_400_000;

/** Action names in audit records. */
export const ACTIONS = ['make', 'change', 'delete', 'describe', 'change ACL', 'draft', 'discard', 'approve', 'decline', 'override review', 'override rollout',
  'schedule', 'start', 'pause', 'resume', 'promote', 'complete', 'abort', 'cancel', 'roll back', 'supersede', 'purge deleted keys', 'purge history',
  'force release', 'remove waiter', 'close', 'sign in', 'sign out', 'disable', 'enable', 'rotate', 'end overlap', 'revoke', 'expire',
  'transfer', 'back up', 'override ACL', 'read'];

/**
 * Parses the URL's time filter into epoch milliseconds; 0 means unbounded. `day` is in local time.
 * @param {URLSearchParams} query
 */
export function parseTimeFilter(query) {
  const day = Date.parse(`${query.get('day')}T00:00`);
  return day ? { since: day, until: day + DAY_MS - 1 } : { since: Number(query.get('since')) || 0, until: Number(query.get('until')) || 0 };
}

/** In days; 0 means that the token never expires. */
export const TOKEN_LIFETIMES = [1, 30, 90, 365, 0];

export const OVERLAP_HOURS = [0, 1, 24, 168];

/** @param {number} days 0 for a non-expiring token */
const lifetime = days => days ? { expiresInMs: days * DAY_MS } : { neverExpires: true };

/** Builds the request body that rotates a token. @param {number} overlapHours @param {number|null} days null for the previous lifetime */
export const rotationRequest = (overlapHours, days) => ({ overlapMs: overlapHours * DAY_MS / 24, ...(days === null ? {} : lifetime(days)) });

/** Builds the request body that creates a token. @param {string} name @param {string[]} roles @param {number} days */
export const tokenRequest = (name, roles, days) => ({ name: name.trim(), roles, ...lifetime(days) });
