// Groups dotted names, such as Spring properties, for the key tree.

/** About as many characters as the sidebar shows. */
const SHORT_NAME = 24;
/** Fewer short names are easier to find without a group. */
const GROUP_MIN = 5;

/** @param {string} name @param {number} start @return {string} the name up to and including the next dot, or '' */
const prefixOf = (name, start) => name.slice(0, name.indexOf('.', start + 1) + 1);

/** @param {{name: string}[]} members @param {string} prefix */
const allExtend = (members, prefix) =>
  prefix !== '' && members.every(({ name }) => name.startsWith(prefix) && name !== prefix);

/**
 * Groups siblings by their next segment. A group's prefix has all the segments that its members share.
 * @template {{name: string}} T
 * @param {T[]} siblings sorted
 * @param {number} start the length of the enclosing group's prefix
 * @return {(T | {prefix: string, members: T[]})[]}
 */
export function groupAtDots(siblings, start) {
  /** @type {Map<string | T, T[]>} */
  const groups = new Map();
  for (const sibling of siblings) {
    const id = prefixOf(sibling.name, start) || sibling;
    const members = groups.get(id) ?? [];
    members.push(sibling);
    groups.set(id, members);
  }
  return [...groups.values()].flatMap(
    /** @return {(T | {prefix: string, members: T[]})[]} */ members => {
      const long = members.some(({ name }) => name.length - start > SHORT_NAME);
      if (members.length < (long ? 2 : GROUP_MIN)) return members;
      const [{ name }] = members;
      let prefix = '';
      for (let next = prefixOf(name, start); allExtend(members, next); next = prefixOf(name, next.length))
        prefix = next;
      return prefix ? [{ prefix, members }] : members;
    },
  );
}
