// The part of the address after '#': a page, its parts, a query.

/** @param {string} page @param {string[]} rest */
export const link = (page, ...rest) => `#/${[page, ...rest].map(encodeURIComponent).join('/')}`;

/** The same place without its query. @param {string} hash */
export const withoutQuery = hash => hash.split('?')[0];

/**
 * The address with some of its query changed; what is empty goes.
 * @param {string} hash
 * @param {Record<string, string|number>} changes
 */
export function withQuery(hash, changes) {
  const query = new URLSearchParams(hash.split('?')[1] ?? '');
  for (const [name, value] of Object.entries(changes)) {
    if (value === '') query.delete(name);
    else query.set(name, String(value));
  }
  const text = query.toString();
  return withoutQuery(hash) + (text && `?${text}`);
}

/**
 * Addresses get cut when they are copied; half a character is no reason to show nothing: the page is then `broken`.
 * @param {string} hash
 */
export function parseRoute(hash) {
  const [path, query = ''] = hash.replace(/^#\/?/, '').split('?');
  try {
    const [page, ...rest] = path.split('/').map(decodeURIComponent);
    return { page: page || 'home', rest, query: new URLSearchParams(query) };
  } catch {
    return { page: 'broken', rest: [], query: new URLSearchParams() };
  }
}
