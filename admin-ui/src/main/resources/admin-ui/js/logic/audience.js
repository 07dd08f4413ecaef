// To whom a change goes first.

/** What somebody has chosen so far. @typedef {{percent: string, labels: Record<string, string>, addresses: string}} Choice */
/** As the API takes it. @typedef {{percent: number, labels: Record<string, string>, addresses: string[]}} Audience */

/** @type {Choice} */
export const NOTHING_CHOSEN = { percent: '', labels: {}, addresses: '' };

/** With which a choice begins. @type {Choice} */
export const ONE_IN_TEN = { percent: '10', labels: {}, addresses: '' };

/** When somebody has unticked the last. @type {Choice} */
export const NOBODY = { percent: '0', labels: {}, addresses: '' };

/** @param {Choice|null} choice null for all */
export const isNobody = choice => choice?.percent === '0';

/** @type {Audience} */
export const EVERYBODY = { percent: 100, labels: {}, addresses: [] };

/** @param {Choice} choice @return {Audience} */
export const audienceOf = ({ percent, labels, addresses }) => ({
  percent: percent === '' ? 100 : Number(percent),
  labels: Object.fromEntries(Object.entries(labels).filter(([, value]) => value)),
  addresses: addresses.split(/[\s,;]+/).filter(Boolean),
});

/** @param {Audience} audience @return {Choice} */
export const choiceOf = ({ percent, labels, addresses }) =>
  ({ percent: percent === 100 ? '' : String(percent), labels, addresses: addresses.join(' ') });

/** Whether these are all applications. @param {Audience} audience */
export const isEverybody = ({ percent, labels, addresses }) => percent === 100 && !Object.keys(labels).length && !addresses.length;

/** In a few signs. @param {Audience} audience */
export const describeAudience = ({ percent, labels, addresses }) => [
  ...(percent < 100 ? [`${percent} %`] : []), ...Object.entries(labels).map(([name, value]) => `${name}=${value}`), ...addresses,
].join(', ');

/** @typedef {{address: string, labels: Record<string, string>}} Instance */

/** @param {Choice} choice that names no percentage and no network @param {Instance} one */
const fits = ({ labels, addresses }, one) =>
  Object.entries(labels).every(([name, value]) => one.labels[name] === value) && (!addresses || addresses.split(' ').includes(one.address));

/** Some instances with all that have the same addresses and labels as one of them. @template {Instance} T @param {T[]} some @param {T[]} all @return {T[]} */
export function withTwins(some, all) {
  const looks = (/** @type {T} */ one) => JSON.stringify([one.address, Object.entries(one.labels).sort()]);
  const known = new Set(some.map(looks));
  return all.filter(one => known.has(looks(one)));
}

/**
 * The rule for some of the instances, since the servers know applications by rules: the shortest that is for these alone, otherwise the narrowest.
 * `others` would get it too: they have the same addresses and labels.
 * @template {Instance} T
 * @param {T[]} chosen @param {T[]} all
 * @return {{choice: Choice, others: T[]}}
 */
export function ruleFor(chosen, all) {
  if (!chosen.length) return { choice: NOBODY, others: [] };
  const addresses = [...new Set(chosen.map(one => one.address))].join(' ');
  const shared = Object.entries(chosen[0].labels).filter(([name, value]) => chosen.every(one => one.labels[name] === value));
  /** @type {Choice[]} */
  const rules = [{ percent: '', labels: {}, addresses }, ...shared.map(label => ({ percent: '', labels: Object.fromEntries([label]), addresses: '' })),
    { percent: '', labels: Object.fromEntries(shared), addresses }];
  const othersBy = (/** @type {Choice} */ rule) => all.filter(one => !chosen.includes(one) && fits(rule, one));
  const choice = rules.find(rule => !othersBy(rule).length) ?? rules[rules.length - 1];
  return { choice, others: othersBy(choice) };
}
