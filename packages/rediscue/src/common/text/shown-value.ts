// For layout only. What a sentence means is in the fields that its writer sets.

/** The dashboard also runs in browsers without `RegExp.escape`. */
const escaped = (value: string): string => value.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** `mail` is no part of `email`, nor `.env` of `.env.local`, nor `cache:6379` of `my-cache:6379`. */
const patternOf = (value: string): RegExp => new RegExp(String.raw`(?<!\w[.-]?)${escaped(value)}(?!(?<=\w)[.-]?\w)`);

/** Whether a sentence has a name, a place or a remark already, so that it isn't printed twice. */
export const showsValue = (sentence: string, value: string): boolean => patternOf(value).test(sentence);

/** Shows the first mention of a value by another name. */
export const renameValue = (sentence: string, value: string, name: string): string =>
  sentence.replace(patternOf(value), () => name);
