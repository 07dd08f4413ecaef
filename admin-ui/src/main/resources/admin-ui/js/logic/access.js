// Rules for the pages about users, roles, tokens and records.

/** @typedef {{allowed: boolean, some: boolean, because: string}} Decision `some`: of something at or below the target */

/** A role's rules as people type them, one a line. @param {string} text */
export const parseRules = text => text.split('\n').map(line => line.trim()).filter(Boolean);

/** Configuration is what rules are about unless they say otherwise. @param {string} rule */
const targetIn = rule => {
  const target = rule.slice(rule.indexOf(' ') + 1).trim();
  return /^(config|lock|election|path):|^server$/.test(target) ? target : `config:${target}`;
};

/** Whether a name of a rule covers another one. @param {string} wide @param {string} target */
const covers = (wide, target) => (wide.endsWith('*') ? target.startsWith(wide.slice(0, -1))
  : target === wide || wide.endsWith(':') ? target.startsWith(wide) : target.startsWith(`${wide.replace(/\/$/, '')}/`));

/** What rules let somebody change and not see, which nobody wants. @param {string[]} rules */
export function writeOnlyTargets(rules) {
  const of = (/** @type {string} */ verb) => rules.filter(rule => rule.startsWith(`${verb} `)).map(targetIn);
  const seen = of('read');
  return of('write').filter(target => !seen.some(wide => covers(wide, target)));
}

/**
 * Which words tell why somebody was not let in; null for the server's own.
 * @param {Error & {status?: number}} error
 */
export const signInErrorKey = error => ({ 401: 'signin.wrong', 429: 'signin.slow' })[error.status ?? 0] ?? null;

/** The same where one has signed in, and says the old password again. @param {Error & {status?: number}} error */
export const passwordErrorKey = error => (error.status === 403 ? 'account.wrong' : signInErrorKey(error));

/** The same key in decisions and records. @param {string} namespace @param {string} key */
export const keyTarget = (namespace, key) => `config:${namespace}/${key}`;

/**
 * The key that a record is about; null if it is about something else.
 * @param {string} target
 * @return {[namespace: string, key: string]|null}
 */
export function parseKeyTarget(target) {
  const [, namespace, key] = /^config:([^/]+)\/(.+)$/s.exec(target) ?? [];
  return key ? [namespace, key] : null;
}

/** What a record is about: that of a large release names its keys apart. @param {{target: string, keys?: string[]}} record */
export const recordTargets = record => record.keys?.map(key => record.target + key) ?? [record.target];

/** The role of applications on the client port that have not signed in. */
export const ANONYMOUS = 'anonymous';

/** Keeps the rules of that role while the client port is shut. Nobody has it. */
export const WHEN_OPEN = 'anonymous-when-open';

/** What users and tokens can be given. @param {{name: string}[]} roles */
export const assignableRoles = roles => roles.map(role => role.name).filter(name => ![ANONYMOUS, WHEN_OPEN].includes(name));

/** The role that comes with the server for who edits one namespace. @param {string} namespace */
export const editorRole = namespace => `editor:${namespace}`;

/** The rules of that role until somebody changes it. */
const DEFAULT_ANONYMOUS_RULES = ['read config:', 'write config:', 'read lock:', 'lock lock:', 'read path:/', 'write path:/'];

/** @param {string[]} rules */
export const areDefaultAnonymousRules = rules => rules.join('\n') === DEFAULT_ANONYMOUS_RULES.join('\n');

/**
 * What the client port allows without signing in. `wide`: to change everything of a kind. `kept`: the rules of before. `version`: of
 * the role that says it.
 * @param {{name: string, rules: string[], version?: number}[]} roles
 */
export function clientPortState(roles) {
  const of = (/** @type {string} */ name) => roles.find(role => role.name === name)?.rules ?? [];
  const rules = of(ANONYMOUS);
  return {
    rules, version: roles.find(role => role.name === ANONYMOUS)?.version, kept: of(WHEN_OPEN), open: rules.length > 0, wide: rules.some(rule => ['write config:', 'write path:/'].includes(rule)),
  };
}

/** What rules are about, and how their targets begin. @type {[area: string, starts: string[]][]} */
const AREAS = [['config', ['config:']], ['locks', ['lock:', 'election:']], ['tree', ['path:']], ['cluster', ['server']]];
const VERBS = ['read', 'write', 'administer'];

/**
 * What rules allow, by area and verb: the names for which, of which an empty one stands for all. To lock is to write a lock.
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

/** What records tell of users, roles, tokens and settings, as the servers name it. */
const FIELDS = ['as', 'auditReads', 'bytes', 'check', 'color', 'description', 'disabled', 'expiresMs', 'formats', 'name', 'nodes', 'releaseDays', 'releases',
  'review', 'reviewEndAsked', 'reviewEndAskedBy', 'reviewOverlays', 'revisionDays', 'revisions', 'roles', 'rules', 'signedOut', 'user'];
const NEXT = new RegExp(`, (?=new password(?:, |$)|(?:${FIELDS.join('|')}) )`);

/**
 * What exactly has changed, piece by piece, of `roles viewer -> admin, new password`. A piece without a field is told as it is.
 * @param {string} detail
 * @return {{field: string, values: string[]}[]}
 */
export const parseAuditDetail = detail => detail.split(NEXT).map(piece => {
  const field = piece === 'new password' ? 'password' : piece.slice(0, piece.indexOf(' '));
  if (field === 'password') return { field, values: [] };
  return FIELDS.includes(field) ? { field, values: piece.slice(field.length + 1).split(' -> ') } : { field: '', values: [piece] };
});

/** What people can do that is recorded, as the records say it. */
export const ACTIONS = ['make', 'change', 'delete', 'expire', 'change ACL', 'override review', 'sign in', 'sign out', 'transfer', 'back up', 'read'];

/**
 * From when until when the address asks for records, in ms since 1970; 0 for any. A `day` is by the reader's clock.
 * @param {URLSearchParams} query
 */
export function parseTimeFilter(query) {
  const day = Date.parse(`${query.get('day')}T00:00`);
  return day ? { since: day, until: day + DAY_MS - 1 } : { since: Number(query.get('since')) || 0, until: Number(query.get('until')) || 0 };
}

/** How long a new token may live, in days; 0 without an end. */
export const TOKEN_LIFETIMES = [1, 30, 90, 365, 0];

/** As the server takes it. @param {string} name @param {string[]} roles @param {number} days */
export const tokenRequest = (name, roles, days) => ({ name: name.trim(), roles, ...(days ? { expiresInMs: days * DAY_MS } : { neverExpires: true }) });
