// Groups namespaces that are environments of one application, such as `orders-test`, `orders-staging` and `orders`.

/** Environment names in promotion order. */
const ORDER = [
  ['local', 'dev', 'develop', 'development'],
  ['ci', 'int', 'integration', 'test', 'testing', 'fat', 'qa'],
  ['uat', 'acceptance', 'pre', 'preprod', 'stage', 'staging'],
  ['live', 'pro', 'prod', 'production'],
];
const LAST = ORDER.length - 1;

const placeOf = (/** @type {string} */ word) => ORDER.findIndex(known => known.includes(word));

/** For a remote namespace (CLUSTER/NAMESPACE), the cluster name may specify the environment. @param {string} name */
function partsOf(name) {
  const [own, cluster = ''] = name.toLowerCase().split('/').reverse();
  const { stem, place } = wordsOf(own);
  const there = cluster.split(/[-._]/).map(placeOf).find(known => known >= 0);
  return { stem, place: place ?? there ?? null };
}

/** @param {string} name */
function wordsOf(name) {
  const words = name.split(/[-._]/);
  const at = words.length > 1 ? words.findLastIndex(word => placeOf(word) >= 0) : -1;
  return { stem: words.filter((_, i) => i !== at).join('-'), place: at < 0 ? null : placeOf(words[at]) };
}

/**
 * Returns a namespace and its siblings in promotion order, or an empty list if it has none. A name without an environment is production,
 * unless production has its own namespace; then it holds shared values and comes first.
 * @param {string} name
 * @param {string[]} all
 */
export function environmentsOf(name, all) {
  const { stem } = partsOf(name);
  const found = all.map(one => ({ one, ...partsOf(one) })).filter(other => other.stem === stem);
  const plain = found.some(other => other.place === LAST) ? -1 : LAST;
  found.sort((a, b) => (a.place ?? plain) - (b.place ?? plain) || (a.one < b.one ? -1 : 1));
  return found.length > 1 ? found.map(other => other.one) : [];
}
