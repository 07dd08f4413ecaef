// Decrypts values, and masks their plaintexts.

import { createDecipheriv, createSecretKey } from "node:crypto";
import { readFileSync } from "node:fs";
import { decodeBase64, decodeText } from "./encoding.mjs";
import { InvalidValueError } from "./errors.mjs";

export const CIPHER_PREFIX = "{cipher}";
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** Decrypts the format of the Java client's AesCipher: the Base64 of a nonce, AES-GCM ciphertext and its tag. */
export class Cipher {
  #keys;

  /**
   * @param {string} keys
   * @param {string} source names the keys in errors
   */
  constructor(keys, source) {
    const texts = keys.trim().split(/\s+/);
    this.#keys = texts.map((text, index) => {
      const key = decodeBase64(text);
      if (key && [16, 24, 32].includes(key.length)) return createSecretKey(key);
      const problem = key ? `has ${key.length} bytes; an AES key must have 16, 24 or 32 bytes` : "is not valid Base64";
      throw new TypeError(`cannot read a key from ${source}: key ${index + 1} ${problem}`);
    });
  }

  /**
   * Returns the plaintext, or the text itself if it is not encrypted. Throws InvalidValueError.
   * @param {string} text
   */
  decrypt(text) {
    if (!text.startsWith(CIPHER_PREFIX)) return text;
    const data = decodeBase64(text.slice(CIPHER_PREFIX.length).trim());
    if (!data || data.length < NONCE_BYTES + TAG_BYTES) {
      const problem = data ? "is too short" : "is not valid Base64";
      throw new InvalidValueError(`cannot be decrypted: the text after ${CIPHER_PREFIX} ${problem}`);
    }
    for (const key of this.#keys) {
      const algorithm = /** @type {"aes-256-gcm"} */ (`aes-${Number(key.symmetricKeySize) * 8}-gcm`);
      const decipher = createDecipheriv(algorithm, key, data.subarray(0, NONCE_BYTES), { authTagLength: TAG_BYTES });
      decipher.setAuthTag(data.subarray(-TAG_BYTES));
      const plaintext = decipher.update(data.subarray(NONCE_BYTES, -TAG_BYTES));
      try {
        return Buffer.concat([plaintext, decipher.final()]).toString();
      } catch {
        continue; // the tag does not match this key
      }
    }
    throw new InvalidValueError("cannot be decrypted: the value was encrypted with a different key, or has been modified");
  }
}

/**
 * Takes the place of Cipher.decrypt, so that ciphertext is not mistaken for a password.
 * @param {string} text
 */
export function withoutKey(text) {
  if (!text.startsWith(CIPHER_PREFIX)) return text;
  const advice = "set LATCHKEY_CIPHER_KEY_FILE or cipherKeyFile, or cipherPassthrough: true to receive the ciphertext";
  throw new InvalidValueError(`cannot be decrypted: no encryption key is configured; ${advice}`);
}

/**
 * Returns undefined if no key is configured.
 * @param {string | undefined} key
 * @param {string | undefined} file
 * @param {string[]} names the settings that supplied the key and the file
 */
export function loadCipher(key, file, names) {
  if (key != null && file != null) throw new TypeError(`${names[0]} and ${names[1]} are mutually exclusive`);
  if (file == null) return key == null ? undefined : new Cipher(String(key), names[0]);
  let text;
  try {
    text = decodeText(readFileSync(file));
  } catch (e) {
    throw new TypeError(`cannot read a key from ${file}: ${e.message}`);
  }
  if (text === undefined) throw new TypeError(`cannot read a key from ${file}: the file must contain Base64 text`);
  return new Cipher(text, file);
}

/**
 * Parses a JSON document and converts its string values.
 * @param {string} text
 * @param {(text: string) => string} convert
 */
export function parseJson(text, convert) {
  return JSON.parse(text, (_name, value) => (typeof value === "string" ? convert(value) : value));
}

/**
 * Masks the secrets, also in their quoted forms.
 * @param {string} text
 * @param {string[]} secrets
 */
export function redact(text, secrets) {
  const forms = secrets.flatMap((each) => [each, each.trim(), JSON.stringify(each).slice(1, -1)]).filter(Boolean);
  return forms.sort((a, b) => b.length - a.length).reduce((masked, form) => masked.replaceAll(form, "***"), text);
}
