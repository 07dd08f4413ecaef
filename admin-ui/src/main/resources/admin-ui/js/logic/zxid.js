/** Formats a zxid as EPOCH:COUNTER in decimal. The input is a string because zxids exceed the safe integer range. @param {string} text */
export function formatZxid(text) {
  const n = BigInt(text);
  return n === 0n ? '–' : `${n >> 32n}:${n & 0xffffffffn}`;
}
