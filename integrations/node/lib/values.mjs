// Decodes and compares configuration values.

import { CIPHER_PREFIX, parseJson } from "./cipher.mjs";
import { decodeText } from "./encoding.mjs";
import { InvalidValueError } from "./errors.mjs";

/** Editors end a file with a line break. */
const withoutFinalBreak = (text) => text?.match(/^([^\r\n]*)[\r\n]+$/)?.[1] ?? text;

/**
 * @typedef {object} Value
 * @property {Buffer} bytes as published
 * @property {number} version
 * @property {string} [text] absent for binary data, and if decryption failed
 * @property {string[]} [secrets] the plaintexts of the value and of the strings inside it
 * @property {string} [fault] why decryption failed
 */

/**
 * A JSON document is checked now, so that getJson cannot fail to decrypt it.
 * @param {{value: string, encoding: string, version: number}} entry
 * @param {(text: string) => string} decrypt
 * @returns {Value}
 */
export function decodeEntry({ value, encoding, version }, decrypt) {
  const bytes = Buffer.from(value, encoding === "utf-8" ? "utf8" : "base64");
  let text = decodeText(bytes);
  if (!text?.includes(CIPHER_PREFIX)) return { bytes, version, text: withoutFinalBreak(text) };
  const secrets = [];
  const collect = (each) => {
    const plaintext = decrypt(each);
    if (plaintext !== each) secrets.push(plaintext);
    return plaintext;
  };
  try {
    text = collect(text);
    parseJson(text, collect);
  } catch (e) {
    if (e instanceof InvalidValueError) return { bytes, version, fault: e.message };
    if (!(e instanceof SyntaxError || e instanceof RangeError)) throw e; // these mean that the text is not JSON
  }
  return { bytes, version, text: withoutFinalBreak(text), secrets };
}

/**
 * Encrypting the same plaintext again, as in a key rotation, is not a change.
 * @param {Value | undefined} a
 * @param {Value | undefined} b
 */
export function sameContent(a, b) {
  if (!a || !b || a === b) return a === b;
  return a.bytes.equals(b.bytes) || (Boolean(a.secrets?.length || b.secrets?.length) && a.text === b.text);
}

export const isGray = (entry) => entry.version < -1;
