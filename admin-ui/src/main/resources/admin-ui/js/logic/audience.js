// Gray release audiences.

/** The state of the audience form. @typedef {{percent: string, labels: Record<string, string>, addresses: string}} Choice */
/** An audience in API form. @typedef {{percent: number, labels: Record<string, string>, addresses: string[]}} Audience */

/** @type {Choice} */
export const NOTHING_CHOSEN = { percent: '', labels: {}, addresses: '' };

/** The initial selection. @type {Choice} */
export const ONE_IN_TEN = { percent: '10', labels: {}, addresses: '' };

/** The selection after the last instance is cleared. @type {Choice} */
export const NOBODY = { percent: '0', labels: {}, addresses: '' };

/** @param {Choice|null} choice null for all instances */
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

/** Whether the audience has no restrictions. @param {Audience} audience */
export const isEverybody = ({ percent, labels, addresses }) => percent === 100 && !Object.keys(labels).length && !addresses.length;

/** @param {Audience} audience */
export const describeAudience = ({ percent, labels, addresses }) => [
  ...(percent < 100 ? [`${percent} %`] : []), ...Object.entries(labels).map(([name, value]) => `${name}=${value}`), ...addresses,
].join(', ');

/** @typedef {{address: string, labels: Record<string, string>}} Instance */

/** @param {Choice} choice without a percentage or CIDR block @param {Instance} one */
const fits = ({ labels, addresses }, one) =>
  Object.entries(labels).every(([name, value]) => one.labels[name] === value) && (!addresses || addresses.split(' ').includes(one.address));

/**
 * Adds the instances that have the same address and labels as a selected one.
 * @template {Instance} T
 * @param {T[]} some
 * @param {T[]} all
 * @return {T[]}
 */
export function withTwins(some, all) {
  const looks = (/** @type {T} */ one) => JSON.stringify([one.address, Object.entries(one.labels).sort()]);
  const known = new Set(some.map(looks));
  return all.filter(one => known.has(looks(one)));
}

/**
 * Derives the shortest rule that matches only the selected instances, or else the narrowest. `others` lists the additional matches.
 * @template {Instance} T
 * @param {T[]} chosen
 * @param {T[]} all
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
