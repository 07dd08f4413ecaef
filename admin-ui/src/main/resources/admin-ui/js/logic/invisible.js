// Marks that nobody sees, and that turn the direction of writing: with one of them "gnp.exe" reads "exe.png".

const TURNING = /[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/** A text with such marks written out, so that it reads as what it is. @param {string} text */
export const escapeInvisible = text => text.replace(TURNING, mark => `[U+${mark.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}]`);
