// Plans the requests that load the values of the visible keys.

/** Lists do not load larger values. */
export const PREVIEW_BYTES_MAX = 16_384;

/** Two ranges are merged if the values between them are at most this large, because a request costs more. */
const GAP_BYTES_MAX = 8_192;
/** Approximate size of a key's metadata in a response. */
const ENTRY_BYTES = 250;

/**
 * Groups the wanted keys into range requests.
 * @param {{key: string, bytes: number}[]} keys all keys, in server order
 * @param {Set<string>} wanted
 */
export function fetchRanges(keys, wanted) {
  /** @type {{after: string, limit: number}[]} */
  const ranges = [];
  let [start, gap] = [0, Infinity];
  keys.forEach(({ key, bytes }, i) => {
    if (!wanted.has(key)) {
      gap += ENTRY_BYTES + bytes;
      return;
    }
    if (gap > GAP_BYTES_MAX) {
      ranges.push({ after: keys[i - 1]?.key ?? '', limit: 0 });
      start = i;
    }
    ranges[ranges.length - 1].limit = i - start + 1;
    gap = 0;
  });
  return ranges;
}
