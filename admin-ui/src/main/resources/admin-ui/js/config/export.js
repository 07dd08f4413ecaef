// Exports a namespace as a ZIP file in the format of `latchkey export` and `latchkey import`.
import * as api from '../api.js';
import { saveFile } from '../components/file-buttons.js';
import { toBytes } from '../logic/content.js';

export async function exportNamespace(ns) {
  const [entries, { zipSync }] = await Promise.all([api.values(ns), import('../../vendor/zip.js')]);
  const files = Object.fromEntries(entries.map(entry => [entry.key, [toBytes(entry), { mtime: entry.timeMs }]]));
  saveFile(`${ns}.zip`, new Blob([zipSync(files)]));
}
