// Gray release audiences.

/** The state of the audience form. @typedef {{percent: string, labels: Record<string, string>, addresses: string, instances: string[]}} Choice */
/** An audience in API form. An instance must match all fields. @typedef {{percent?: number, labels?: Record<string, string>, addresses?: string[], instances?: string[]}} Audience */

const NAMES_SHOWN = 5;

/** @type {Choice} */
export const NOTHING_CHOSEN = { percent: '', labels: {}, addresses: '', instances: [] };

/** @param {Choice} choice @return {Audience} */
export const audienceOf = ({ percent, labels, addresses, instances }) => ({
  percent: percent === '' ? 100 : Number(percent),
  labels: Object.fromEntries(Object.entries(labels).filter(([, value]) => value)),
  addresses: addresses.split(/[\s,;]+/).filter(Boolean),
  instances,
});

/** @param {Audience} audience @return {Choice} */
export const choiceOf = ({ percent = 100, labels = {}, addresses = [], instances = [] }) =>
  ({ percent: percent === 100 ? '' : String(percent), labels, addresses: addresses.join(' '), instances });

/** Whether an audience restricts by percentage, label or address. @param {Audience} audience */
export const hasRule = ({ percent = 100, labels = {}, addresses = [] }) => percent !== 100 || Object.keys(labels).length > 0 || addresses.length > 0;

/** Whether an audience has neither a rule nor instances. It must never be sent, because it would match all instances. @param {Audience} audience */
export const isBlank = audience => !hasRule(audience) && !audience.instances?.length;

/** @param {Audience} audience */
export const describeAudience = ({ percent = 100, labels = {}, addresses = [], instances = [] }) => [
  ...instances.slice(0, NAMES_SHOWN), ...(instances.length > NAMES_SHOWN ? [`+${instances.length - NAMES_SHOWN}`] : []),
  ...(percent < 100 ? [`${percent}%`] : []), ...Object.entries(labels).map(([name, value]) => `${name}=${value}`), ...addresses,
].join(', ');

/**
 * Returns an instance's bucket, 0 to 99, in a gray release. A percentage selects the buckets below it. Must match the server's `GrayTargeting`,
 * whose dry run can evaluate only the buckets of the next new release.
 * @param {number} release @param {string} instance
 */
export function percentBucket(release, instance) {
  let hash = `${release} ${instance}`.split('').reduce((sum, unit) => (Math.imul(sum, 31) + unit.charCodeAt(0)) | 0, 0);
  hash = Math.imul(hash ^ (hash >>> 16), 0x45d9f3b);
  return (((hash ^ (hash >>> 16)) % 100) + 100) % 100;
}
