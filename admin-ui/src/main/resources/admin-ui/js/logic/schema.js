// Looks up the members and values that a JSON Schema allows at a path.
import { ITEM } from './cursor-context.js';

/** @typedef {Record<string, any>} Schema */
/** @typedef {{name: string, type: string, about: string, required: boolean}} Member */
/** @typedef {{value: unknown, about: string}} Value */

/** Bounds the traversal of recursive or very large schemas. */
const SCHEMAS_MAX = 500;

/** @param {Schema} root @param {string} reference for example, `#/$defs/port` */
function referred(root, reference) {
  if (!reference.startsWith('#')) return undefined;
  return reference.slice(1).split('/').filter(Boolean).map(part => decodeURIComponent(part).replaceAll('~1', '/').replaceAll('~0', '~'))
    .reduce((/** @type {any} */ at, part) => at?.[part], root);
}

/**
 * Expands references, combinators and conditionals into all schemas that apply to the same value.
 * @param {Schema} root
 * @param {any[]} schemas
 * @return {Schema[]}
 */
function together(root, schemas) {
  const all = new Set();
  const next = [...schemas];
  while (next.length && all.size < SCHEMAS_MAX) {
    const schema = next.shift();
    if (!schema || typeof schema !== 'object' || all.has(schema)) continue;
    all.add(schema);
    if (schema.$ref) next.push(referred(root, schema.$ref));
    for (const several of ['allOf', 'anyOf', 'oneOf']) next.push(...(schema[several] ?? []));
    next.push(schema.if && schema.then, schema.if && schema.else);
  }
  return [...all];
}

/** @param {string} pattern @param {string} name */
function fits(pattern, name) {
  try {
    return new RegExp(pattern, 'u').test(name);
  } catch {
    return false; // the browser does not support this regular expression syntax
  }
}

/** @param {Schema} schema @param {string|typeof ITEM} step @return {any[]} */
function below(schema, step) {
  if (step === ITEM) return [schema.items, ...(schema.prefixItems ?? [])];
  const name = /** @type {string} */ (step);
  const named = [...(Object.hasOwn(schema.properties ?? {}, name) ? [schema.properties[name]] : []),
    ...Object.entries(schema.patternProperties ?? {}).filter(([pattern]) => fits(pattern, name)).map(([, found]) => found)];
  return named.length ? named : [schema.additionalProperties];
}

/** Returns all schemas that apply at a path. @param {Schema} root @param {import('./cursor-context.js').Path} path */
const schemasAt = (root, path) => path.reduce((schemas, step) => together(root, schemas.flatMap(schema => below(schema, step))), together(root, [root]));

/** @param {Schema[]} schemas */
const aboutOf = schemas => schemas.map(schema => schema.description ?? schema.title).find(Boolean) ?? '';
/** @param {Schema[]} schemas */
const typeOf = schemas => schemas.flatMap(schema => schema.type ?? []).join(' | ') || (schemas.some(schema => schema.enum) ? 'enum' : '');

/**
 * Returns the allowed member names at a path, required ones first.
 * @param {Schema} root
 * @param {import('./cursor-context.js').Path} path
 * @return {Member[]}
 */
export function membersAt(root, path) {
  const schemas = schemasAt(root, path);
  const required = new Set(schemas.flatMap(schema => schema.required ?? []));
  const names = new Set(schemas.flatMap(schema => Object.keys(schema.properties ?? {})));
  return [...names].map(name => {
    const own = together(root, schemas.flatMap(schema => (Object.hasOwn(schema.properties ?? {}, name) ? [schema.properties[name]] : [])));
    return { name, type: typeOf(own), about: aboutOf(own), required: required.has(name) };
  }).sort((a, b) => Number(b.required) - Number(a.required));
}

/** Returns the suggested values at a path. @param {Schema} root @param {import('./cursor-context.js').Path} path @return {Value[]} */
export function valuesAt(root, path) {
  /** @type {Map<string, Value>} */
  const all = new Map();
  for (const schema of schemasAt(root, path)) {
    const values = [...(schema.enum ?? []), ...('const' in schema ? [schema.const] : []), ...([schema.type].flat().includes('boolean') ? [true, false] : []),
      ...('default' in schema ? [schema.default] : []), ...(schema.examples ?? [])];
    for (const value of values) {
      const text = JSON.stringify(value);
      if (!all.has(text)) all.set(text, { value, about: schema.description ?? '' });
    }
  }
  return [...all.values()];
}
