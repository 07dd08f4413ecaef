// Readable labels for znode names. Dubbo, for example, uses a whole encoded URL as a name.

const LENGTH_MAX = 100;

/** Decodes a URL-encoded name. Other names, including those with a literal percent sign, are unchanged. @param {string} name */
export function decodeName(name) {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** Truncates in the middle, because names often differ only at their end. @param {string} text */
export function truncate(text) {
  const characters = [...text];
  return characters.length <= LENGTH_MAX ? text : `${characters.slice(0, LENGTH_MAX - 21).join('')}…${characters.slice(-20).join('')}`;
}

/** @param {string} name */
export const nameLabel = name => truncate(decodeName(name));
