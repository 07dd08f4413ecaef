// Plans the changes that give keys their imported or copied descriptions.

/** In code points. */
export const LENGTH_MAX = 1024;
const ELLIPSIS = '...';

/** @param {string} text */
export const oneLine = text =>
  text
    .split(/[\p{Cc}\p{Zl}\p{Zp}\p{Cs}]/u)
    .map(line => line.trim())
    .filter(Boolean)
    .join(' ');

/**
 * Returns the changes, the keys whose text is truncated, and the keys that keep another description.
 * @param {[key: string, text: string][]} wanted an empty text removes the description
 * @param {Map<string, string>} current
 * @param {boolean} overwrite
 */
export function planDescriptions(wanted, current, overwrite) {
  const changes = [];
  const truncated = [];
  const kept = [];
  for (const [key, text] of wanted) {
    const characters = Array.from(oneLine(text));
    const isLong = characters.length > LENGTH_MAX;
    const description = isLong
      ? characters.slice(0, LENGTH_MAX - ELLIPSIS.length).join('') + ELLIPSIS
      : characters.join('');
    const ifDescription = current.get(key) ?? '';
    if (description === ifDescription) continue;
    if (ifDescription && !overwrite) {
      kept.push(key);
      continue;
    }
    if (isLong) truncated.push(key);
    changes.push({ key, description, ifDescription });
  }
  return { changes, truncated, kept };
}
