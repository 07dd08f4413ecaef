// Determines a key's format from the namespace settings or its extension.

const BY_ENDING = new Map(Object.entries({
  json: 'json', yaml: 'yaml', yml: 'yaml', properties: 'properties', conf: 'properties', toml: 'toml', xml: 'xml', txt: 'text',
}));

/** @typedef {{format?: string, schema?: Record<string, any>}} Rule */
/** @typedef {{keys?: Record<string, Rule>}} Formats in API form */

/**
 * Returns the setting from the exact rule for a key, or from the longest matching prefix.
 * @template {keyof Rule} T
 * @param {string} key
 * @param {Formats|null} formats
 * @param {T} what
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

/** Whether format-document.js supports the format. @param {string} format @return {format is 'json'|'yaml'|'xml'} */
export const canFormat = format => ['json', 'yaml', 'xml'].includes(format);
