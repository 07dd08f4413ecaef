// URL fragment routing: page, path segments and query.

/** @param {string} page @param {string[]} rest */
export const link = (page, ...rest) => `#/${[page, ...rest].map(encodeURIComponent).join('/')}`;

/** Returns the znode path for a lock name, or for a path such as /elections/NAME. @param {string} name */
export const lockPath = name => (name.startsWith('/') ? name : `/locks/${name}`).replace(/(?<=.)\/+$/, '');

/** @param {string} hash */
const withoutQuery = hash => hash.split('?')[0];

/** Identifies what a page shows. Of the query, only a znode's path is a part of that. @param {string} hash */
export const subjectOf = hash => `${withoutQuery(hash)}?${parseRoute(hash).query.get('path') ?? ''}`;

/**
 * Updates query parameters. An empty value removes the parameter.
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
 * Parses a fragment. A URL truncated within an escape sequence yields the page `broken`.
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
