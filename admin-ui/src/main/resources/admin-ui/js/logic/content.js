// Values in API form: UTF-8 text, or base64 for binary content.

/** @typedef {{value: string, encoding: string}} Content */

const CHUNK = 0x8000;
const DUMP_WIDTH = 16;

/** @param {Content} content */
export function toBytes({ value, encoding }) {
  if (encoding !== 'base64') return new TextEncoder().encode(value);
  return Uint8Array.from(atob(value), c => c.charCodeAt(0));
}

/** @param {Uint8Array} bytes */
export function toBase64(bytes) {
  let binary = '';
  for (let i = 0; i < bytes.length; i += CHUNK) binary += String.fromCharCode(...bytes.subarray(i, i + CHUNK));
  return btoa(binary);
}

/** @param {Uint8Array} bytes @return {Content} */
export function fromBytes(bytes) {
  try {
    // the byte order mark is part of the value
    return { value: new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes), encoding: 'utf-8' };
  } catch {
    return { value: toBase64(bytes), encoding: 'base64' };
  }
}

/** Formats bytes like `hexdump -C`. @param {Uint8Array} bytes */
export function hexDump(bytes) {
  return Array.from({ length: Math.ceil(bytes.length / DUMP_WIDTH) }, (_, i) => {
    const row = [...bytes.subarray(i * DUMP_WIDTH, (i + 1) * DUMP_WIDTH)];
    const hex = row.map(byte => byte.toString(16).padStart(2, '0')).join(' ').padEnd(3 * DUMP_WIDTH);
    return `${(i * DUMP_WIDTH).toString(16).padStart(4, '0')}  ${hex} ${String.fromCharCode(...row).replace(/[^ -~]/g, '.')}`;
  }).join('\n');
}
