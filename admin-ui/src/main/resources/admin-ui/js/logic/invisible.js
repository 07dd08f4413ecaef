// Bidirectional control characters, which can make "gnp.exe" display as "exe.png".

const TURNING = /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/** Replaces these characters with their code points. @param {string} text */
export const escapeInvisible = text => text.replace(TURNING, mark => `[U+${mark.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}]`);
