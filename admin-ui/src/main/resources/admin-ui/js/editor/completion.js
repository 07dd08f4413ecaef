// Autocompletion based on the key's JSON Schema.
import { jsonContext, yamlContext } from '../logic/cursor-context.js';
import { membersAt, valuesAt } from '../logic/schema.js';

/** Strings that need no quotes in YAML. */
const PLAIN = /^(?!(?:true|false|null|yes|no|on|off|y|n)$)[a-z_][\w./ -]*$/i;

/** Longer documents are completed only on Ctrl-Space. */
const TEXT_MAX = 300_000;

const WAYS = {
  json: { find: jsonContext, text: value => JSON.stringify(value) },
  yaml: { find: yamlContext, text: value => (typeof value === 'string' && PLAIN.test(value) ? value : JSON.stringify(value)) },
};

/** @param {string} language @return {language is 'json'|'yaml'} */
export const canComplete = language => Object.hasOwn(WAYS, language);

/** @param {'json'|'yaml'} language @param {import('../logic/schema.js').Schema} schema */
const optionsAt = (language, schema) => context => {
  if (context.state.doc.length > TEXT_MAX && !context.explicit) return null;
  const { find, text } = WAYS[language];
  const place = find(context.state.doc.toString(), context.pos);
  if (!place) return null;
  const members = place.isName ? membersAt(schema, place.path).filter(member => !place.names.has(member.name)) : [];
  // a YAML list item is indistinguishable from a name until its colon is typed
  const values = place.isName && (language === 'json' || members.length) ? [] : valuesAt(schema, place.path);
  const written = context.state.sliceDoc(place.from, context.pos);
  if (!written && !context.explicit && place.isName) return null;
  if (place.to === context.pos && values.some(({ value }) => text(value) === written)) return null; // already complete, so Enter inserts a newline
  return {
    from: place.from, to: place.to,
    options: [
      ...members.map(({ name, type, about, required }) => ({
        label: text(name), displayLabel: name, detail: type, info: about || undefined, boost: required ? 1 : 0, apply: text(name) + (place.named ? '' : ': '),
      })),
      ...values.map(({ value, about }, i) => ({ label: text(value), info: about || undefined, boost: -i / 100 })),
    ],
  };
};

/** @param {import('./base.js').Bundle} m @param {'json'|'yaml'} language @param {import('../logic/schema.js').Schema} schema */
export const completion = (m, language, schema) =>
  m.autocompletion({ override: [optionsAt(language, schema)], icons: false, activateOnCompletion: () => true });
