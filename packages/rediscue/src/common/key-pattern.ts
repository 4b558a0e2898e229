import { withoutTokens } from './key-tokens.ts';

/** A UUID, a long hexadecimal number, or digits that are not part of a short word such as `v2` or `i18n`. */
const id = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|(?<![a-z\d])(?:(?=[a-f]*\d)[\da-f]{8,}|\d+)(?![a-z\d])|\d{3,}/gi;

/** A key's name with `*` for each ID or token in it: `user:*:profile` for `user:42:profile`. */
export const keyPattern = (name: string): string =>
  withoutTokens(name)
    .replace(id, '*')
    .replace(/\*(?:[-.]?\*)+/g, '*');
