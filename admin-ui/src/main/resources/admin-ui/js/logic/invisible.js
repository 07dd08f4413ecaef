// Makes invisible characters visible. For example, a bidirectional control can make "gnp.exe" display as "exe.png".

/** Bidirectional controls and zero-width characters that no script or emoji needs. */
const DECEPTIVE = /[\u00ad\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]/g;

/** All characters that render as nothing or look like a space, except for space, tab and line endings. */
export const INVISIBLE = /(?![ \t\r\n])[\p{Cc}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}]/gu;

/** @type {Record<string, string>} */
const SYMBOLS = { ' ': '␣', '\t': '⇥', '\r': '␍' };

/** @param {string} character */
export const symbolOf = character => SYMBOLS[character] ?? `[U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0')}]`;

/** Escapes deceptive characters in a name or message. @param {string} text */
export const escapeInvisible = text => text.replace(DECEPTIVE, symbolOf);

/** Escapes every invisible character in a value, including tabs, carriage returns, and leading and trailing spaces. @param {string} text */
export const revealInvisible = text => text.replace(INVISIBLE, symbolOf)
  .replace(/ +/g, (run, at, all) => (at === 0 || /^[\r\n]?$/.test(all.charAt(at + run.length)) ? SYMBOLS[' '].repeat(run.length) : run))
  .replace(/[\t\r]/g, symbolOf);
