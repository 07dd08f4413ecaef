// Parses the text of a value for the typed getters, as testing/conversion-vectors.json specifies.

export function match(pattern, text) {
  const found = /\P{ASCII}/u.test(text) ? null : text.trim().match(pattern); // trim() also removes non-ASCII spaces
  if (!found) throw new SyntaxError(`does not match ${pattern}`);
  return found;
}

export function parseNumber(pattern, isValid, text) {
  const number = Number(match(pattern, text)[0]);
  if (!isValid(number)) throw new RangeError("out of range");
  return number || 0; // not -0
}

export function parseDuration(text) {
  let duration;
  if (/^\s*P/i.test(text)) {
    const parts = match(/^P(?=.)(?:(\d+)D)?(?:T(?=.)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d{1,9})?)S)?)?$/i, text);
    duration = [86_400_000, 3_600_000, 60_000, 1000].reduce((sum, unit, i) => sum + Number(parts[i + 1] ?? 0) * unit, 0);
  } else {
    const [, amount, unit] = match(/^(\d{1,15})\s*(ms|s|m|h|d)$/, text);
    duration = Number(amount) * { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }[unit];
  }
  if (duration >= 2 ** 63 * 1000) throw new RangeError("out of range");
  return duration;
}
