// A namespace as a file: each key as it is, as `latchkey export` writes it and `latchkey import` reads it.
import * as api from '../api.js';
import { toBytes } from '../logic/content.js';
import { saveFile } from '../components/file-buttons.js';

export async function exportNamespace(ns) {
  const [entries, { zipSync }] = await Promise.all([api.values(ns), import('../../vendor/zip.js')]);
  const files = Object.fromEntries(entries.map(entry => [entry.key, [toBytes(entry), { mtime: entry.timeMs }]]));
  saveFile(`${ns}.zip`, new Blob([zipSync(files)]));
}
