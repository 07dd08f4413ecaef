// Maps keys to files and zip archives, in the layout of `latchkey export` and `latchkey import`.
import { unzipSync, zipSync } from '../../vendor/zip.js';
import { fromBytes, toBytes } from './content.js';

/** @import { Content } from './content.js' */
/** @typedef {[path: string, bytes: Uint8Array]} File */

/** The file for the value of a key that is also a folder. */
const OWN_VALUE = '/.value';
/** The comment that marks an archive in which every file is a key, regardless of its name. */
const MARK = 'latchkey export';
/** A zip archive ends with its comment, which follows its length in two bytes. */
const TRAILER = new Uint8Array([MARK.length, 0, ...new TextEncoder().encode(MARK)]);
/** Maximum total size of an import. */
export const BYTES_MAX = 16_000_000;

/** Files or keys that cannot be converted. The message is a translation key. */
export class ArchiveError extends Error {
  /** @param {string} reason @param {Record<string, string>} details */
  constructor(reason, details = {}) {
    super(reason);
    this.details = details;
  }
}

/** @param {(Content & {key: string, timeMs?: number})[]} entries */
export function zipKeys(entries) {
  const folders = new Set(
    entries.flatMap(({ key }) => [...key.matchAll(/\//g)].map(({ index }) => key.slice(0, index))),
  );
  /** @type {Parameters<typeof zipSync>[0]} */
  const files = Object.create(null);
  for (const { key, timeMs, ...content } of entries) {
    if (key.endsWith(OWN_VALUE)) throw new ArchiveError('export.reserved', { key });
    files[folders.has(key) ? key + OWN_VALUE : key] = [toBytes(content), { mtime: timeMs }];
  }
  // fflate writes an empty comment, and has no option for another.
  return new Blob([zipSync(files).subarray(0, -2), TRAILER]);
}

/** Archives do not record the encoding of names that are not UTF-8. @param {Uint8Array} bytes */
function decodeName(bytes) {
  const { value, encoding } = fromBytes(bytes);
  if (encoding !== 'utf-8') throw new ArchiveError('import.names');
  return value;
}

const DIRECTORY_ENTRY = 0x02014b50;
const CHECKSUM_OFFSET = 16;

/**
 * Returns the CRC-32 of each file, from the directory at the end of an archive. fflate neither checks nor returns them.
 * @param {Uint8Array} archive @param {number} count the number of files
 */
function checksumsIn(archive, count) {
  const view = new DataView(archive.buffer, archive.byteOffset, archive.length);
  /** @type {number[]} */
  const checksums = [];
  for (let at = archive.length - CHECKSUM_OFFSET - 4; at >= 0 && checksums.length < count; at--) {
    if (view.getUint32(at, true) === DIRECTORY_ENTRY) checksums.push(view.getUint32(at + CHECKSUM_OFFSET, true));
  }
  return checksums.toReversed();
}

/** fflate computes a CRC-32 only for an archive. @param {Uint8Array} bytes */
const checksumOf = bytes => checksumsIn(zipSync({ file: bytes }, { level: 0 }), 1)[0];

/** Checks the uncompressed size before extracting, to reject oversized archives. @param {Uint8Array} archive @return {File[]} */
function unzip(archive) {
  let total = 0;
  /** @type {string[]} with duplicates, which the result of fflate cannot have */
  const names = [];
  const files = unzipSync(archive, {
    filenameDecoder: decodeName,
    filter: ({ name, size, originalSize }) => {
      total += Math.max(size, originalSize); // fflate copies a stored file whatever its declared size is
      if (total > BYTES_MAX) throw new ArchiveError('import.large');
      names.push(name);
      return true;
    },
  });
  const checksums = checksumsIn(archive, names.length);
  for (const [name, checksum] of new Map(names.map((each, i) => [each, checksums[i]]))) {
    if (checksumOf(files[name]) !== checksum) throw new ArchiveError('import.damaged', { name });
  }
  return names.map(name => [name, files[name]]);
}

/** @param {File[]} files */
function toKeys(files) {
  /** @type {Map<string, Content>} */
  const values = new Map();
  for (const [path, bytes] of files) {
    const key = path.endsWith(OWN_VALUE) ? path.slice(0, -OWN_VALUE.length) : path;
    if (values.has(key)) throw new ArchiveError('import.twice', { key });
    values.set(key, fromBytes(bytes));
  }
  return values;
}

/** Detects a Nacos or Apollo export, whose file paths differ from the keys that its clients read. @param {string[]} paths */
export function detectExporter(paths) {
  if (paths.some(path => /(^|\/)(\.metadata\.yml|\.meta\.yml|DEFAULT_GROUP\/[^/]+)$/.test(path))) return 'Nacos';
  return paths.some(path => /(^|\/)([^/+]+)\/[^/+]+\/\2\+[^/+]+\+[^/]+$/.test(path)) ? 'Apollo' : null;
}

/** A folder, or metadata that operating systems and tools add. */
const NOT_A_KEY = /\/$|(^|\/)(\.DS_Store|Thumbs\.db|__MACOSX(\/|$)|\.git(\/|$))/;

/** @param {File[]} files @param {boolean} inFolder whether each path starts with the name of the chosen folder */
export function keysOfFiles(files, inFolder) {
  const center = detectExporter(files.map(([path]) => path));
  if (center) throw new ArchiveError('import.others', { center });
  const wanted = files.filter(([path]) => !NOT_A_KEY.test(path));
  return toKeys(inFolder ? wanted.map(([path, bytes]) => [path.slice(path.indexOf('/') + 1), bytes]) : wanted);
}

/** PowerShell writes backslashes, tar starts with ./, and macOS separates letters from their accents. @param {string} name */
const portablePath = name => name.replaceAll('\\', '/').replace(/^\.\//, '').normalize('NFC');

/** @param {Uint8Array} archive */
export function keysOfZip(archive) {
  const files = unzip(archive);
  if (TRAILER.every((byte, i) => byte === archive.at(i - TRAILER.length))) {
    return toKeys(files.filter(([path]) => !path.endsWith('/')));
  }
  const keys = keysOfFiles(
    files.filter(([path]) => path !== './').map(([path, bytes]) => [portablePath(path), bytes]),
    false,
  );
  // Zipping a folder adds its name, and nothing distinguishes that from a folder that is part of the keys.
  const [folder, ...others] = new Set([...keys.keys()].map(key => key.slice(0, key.indexOf('/') + 1)));
  if (folder && others.length === 0) throw new ArchiveError('import.enclosed', { folder });
  return keys;
}
