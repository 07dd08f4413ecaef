/** Formats a zxid as EPOCH:COUNTER in decimal. The input is a string because zxids exceed the safe integer range. @param {string} text */
export function formatZxid(text) {
  const n = BigInt(text);
  return n === 0n ? '–' : `${n >> 32n}:${n & 0xffffffffn}`;
}

/**
 * Parses a fencing token as a decimal number, or as `0xHEX;LOCK`, which the Java client prints. Returns it in decimal, or an empty string.
 * @param {string} text
 */
export function parseFencingToken(text) {
  const [, digits] = /^([1-9]\d{9,18}|0x[\da-f]{9,16})(?:;.*)?$/i.exec(text.trim()) ?? [];
  return digits && BigInt(digits) < 2n ** 63n ? String(BigInt(digits)) : '';
}
