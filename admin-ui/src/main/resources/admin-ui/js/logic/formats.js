// What a key holds: its settings say it, or its name.

const BY_ENDING = new Map(Object.entries({
  json: 'json', yaml: 'yaml', yml: 'yaml', properties: 'properties', conf: 'properties', toml: 'toml', xml: 'xml', txt: 'text',
}));

/** @typedef {{format?: string, schema?: Record<string, any>}} Rule */
/** @typedef {{keys?: Record<string, Rule>}} Formats as the API has them */

/**
 * What is set for a key: for itself, or for the longest beginning.
 * @template {keyof Rule} T
 * @param {string} key @param {Formats|null} formats @param {T} what
 */
function ruleFor(key, formats, what) {
  const rules = Object.entries(formats?.keys ?? {}).filter(([name, rule]) => rule[what]
    && (name.endsWith('*') ? key.startsWith(name.slice(0, -1)) : key === name));
  return rules.sort(([a], [b]) => b.length - a.length)[0]?.[1][what];
}

/** @param {string} key @param {Formats|null} formats */
export const schemaOf = (key, formats) => ruleFor(key, formats, 'schema');

/** @param {string} key @param {Formats|null} [formats] @return {'json'|'yaml'|'properties'|'toml'|'xml'|'text'} */
export function formatOf(key, formats = null) {
  const ending = /\.(\w+)$/.exec(key)?.[1].toLowerCase() ?? '';
  const format = ruleFor(key, formats, 'format') ?? BY_ENDING.get(ending) ?? 'text';
  return /** @type {any} */ (format === 'any' ? 'text' : format);
}

/** Whether documents have a usual form, see tidy.js. @param {string} format @return {format is 'json'|'yaml'|'xml'} */
export const canFormat = format => ['json', 'yaml', 'xml'].includes(format);
