const percent = (character: string): string => {
  const code = character.charCodeAt(0);
  return code < 256 ? `%${code.toString(16).padStart(2, '0')}` : `%u${code.toString(16)}`;
};

/**
 * A name as the part of a key between braces. In a cluster, keys with the same part in braces are on the same node.
 * No name can end its part, and different names stay different.
 */
export const tagged = (name: string): string =>
  // A lone surrogate would be sent as a replacement character, like all others. Empty braces would not count.
  `{${name === '' ? '%' : name.replace(/[%{}\p{Cc}\p{Cs}]/gu, percent)}}`;

/** The same for a part that ends with a colon. */
export const beforeColon = (name: string): string => `${tagged(name).slice(1, -1).replaceAll(':', percent)}:`;

/** Escapes a text for a SCAN pattern, so that it only matches itself. */
export const literally = (text: string): string => text.replace(/[\\*?[\]]/g, '\\$&');
