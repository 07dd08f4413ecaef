// Local snapshots, from which a view starts while the servers cannot provide its values.

import { randomUUID } from "node:crypto";
import fs from "node:fs";
import { basename, dirname, join } from "node:path";
import { isDeepStrictEqual, promisify } from "node:util";
import { crc32, gunzipSync, gzip, gzipSync } from "node:zlib";
import { now } from "./concurrency.mjs";
import { Release } from "./release.mjs";
import { decodeEntry, sameContent } from "./values.mjs";

const FORMAT = 1;
const PAUSE = 1_000; // between writes
const RETRY_PAUSE = 10_000;
const ABANDONED_AFTER = 3_600_000; // a temporary file of this age was left by a killed process
const NEW_FILE = { flag: "wx", mode: 0o600, flush: true };
const NEW_DIRECTORY = { recursive: true, mode: 0o700 };

/**
 * The snapshot file of one view. It is replaced atomically, so processes can share it, also with Python. It is JSON
 * with the values as published, so that secrets stay encrypted, and gzip adds the checksum.
 */
export class Snapshot {
  /** @type {Release | undefined} */
  values; // those in the file
  #previous;
  #source; // the view's values that were saved last
  #name;
  #warn;
  #failing = false;
  #nextWrite;

  /**
   * @param {string} directory
   * @param {string} name
   * @param {(text: string) => string} decrypt
   * @param {(message: string) => void} warn
   */
  constructor(directory, name, decrypt, warn) {
    const readable = name.replace(/[^\w.-]+/g, "_").slice(0, 150);
    this.file = join(directory, `${readable}-${crc32(name).toString(16).padStart(8, "0")}.json.gz`);
    this.#name = name;
    this.#warn = warn;
    this.#previous = this.values = this.#read(decrypt);
    // A starting application gets time to refuse its first values before they replace a snapshot.
    this.#nextWrite = this.values ? now() + PAUSE : 0;
  }

  hasKeys() {
    return Boolean(this.values?.entries().next().value);
  }

  /**
   * Returns the time until these values may be saved, which is infinite if they have been.
   * @param {Release} values
   */
  delay(values) {
    return values === this.#source ? Infinity : Math.max(0, this.#nextWrite - now());
  }

  /**
   * @param {Release} values
   * @param {Release | undefined} published the same without gray values, unless they cannot be saved now
   */
  async save(values, published) {
    this.#nextWrite = now() + RETRY_PAUSE;
    if (!published) return;
    const unfinished = this.#temporaryFile();
    try {
      if (!this.#has(published)) {
        await fs.promises.mkdir(dirname(this.file), NEW_DIRECTORY);
        await this.#removeAbandoned();
        await fs.promises.writeFile(unfinished, await promisify(gzip)(this.#encode(published), { level: 1 }), NEW_FILE);
        this.#commit(unfinished, published);
      }
      this.#source = values;
      this.#nextWrite = now() + PAUSE;
    } catch (e) {
      this.#failed(e, unfinished);
    }
  }

  /**
   * Blocks, for a view that is closing or a process that is exiting. Without values, it deletes the file.
   * @param {Release | undefined} values
   */
  saveNow(values) {
    if (values && this.#has(values)) return;
    const unfinished = this.#temporaryFile();
    try {
      if (values) {
        fs.mkdirSync(dirname(this.file), NEW_DIRECTORY);
        fs.writeFileSync(unfinished, gzipSync(this.#encode(values), { level: 1 }), NEW_FILE);
      }
      this.#commit(unfinished, values);
    } catch (e) {
      this.#failed(e, unfinished);
    }
  }

  /**
   * Puts the previous snapshot back if the file has a value that was refused later.
   * @param {string[]} refused
   * @param {Release} values
   */
  withdraw(refused, values) {
    const hasRefused = (saved) => saved && refused.some((key) => sameContent(saved.get(key), values.get(key)));
    if (!hasRefused(this.values) || hasRefused(this.#previous)) return;
    const previous = this.#previous;
    this.saveNow(previous);
    [this.#previous, this.#source] = [previous, undefined];
  }

  #read(decrypt) {
    try {
      const { format, prefix, values } = JSON.parse(gunzipSync(fs.readFileSync(this.file)).toString());
      if (format === FORMAT && prefix === this.#name) {
        return new Release().updated(values.map((entry) => [entry.key, decodeEntry(entry, decrypt)]));
      }
      throw new Error(`it must have format ${FORMAT} and the keys of ${this.#name}`);
    } catch (e) {
      if (e.code !== "ENOENT") this.#warn(`ignoring the local snapshot ${this.file}: ${e.message}`);
      return undefined;
    }
  }

  /** @param {Release} values */
  #has(values) {
    const saved = this.values;
    return saved?.differences(values).every((key) => isDeepStrictEqual(saved.get(key)?.bytes, values.get(key)?.bytes));
  }

  /** @param {Release} values */
  #encode(values) {
    const entry = ([key, { version, bytes }]) => ({ key, version, encoding: "base64", value: bytes.toString("base64") });
    return JSON.stringify({ format: FORMAT, prefix: this.#name, values: [...values.entries()].map(entry) });
  }

  #temporaryFile() {
    return `${this.file}${randomUUID()}.tmp`;
  }

  /** Is synchronous, so that it cannot overtake the write of an exiting process. */
  #commit(unfinished, values) {
    if (values) fs.renameSync(unfinished, this.file);
    else fs.rmSync(this.file, { force: true });
    [this.#previous, this.values, this.#failing] = [this.values, values, false];
  }

  #failed(error, unfinished) {
    if (!this.#failing) {
      this.#warn(`cannot write the local snapshot ${this.file}, so a start in an outage can fail: ${error.message}`);
    }
    this.#failing = true;
    fs.rm(unfinished, () => {}); // it may not exist, and a later write removes it otherwise
  }

  async #removeAbandoned() {
    for (const name of await fs.promises.readdir(dirname(this.file))) {
      if (!name.startsWith(basename(this.file)) || !name.endsWith(".tmp")) continue;
      const file = join(dirname(this.file), name);
      const written = fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Infinity;
      if (written < Date.now() - ABANDONED_AFTER) await fs.promises.rm(file, { force: true });
    }
  }
}
