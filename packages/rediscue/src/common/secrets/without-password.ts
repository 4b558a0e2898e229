/** `redis://app@host` for `redis://app:***@host`: what a person can type again. */
export const withoutPassword = (name: string): string => name.replace(/:?\*\*\*[^/@]*@/, '@').replace('//@', '//');

/** A target as it was typed: with a login, or with an option such as `password=` or PHP's `auth=`. */
export const mayHavePassword = (typed: string): boolean => /@|(?:pass|pwd|auth|secret|token)[\w[\]%]*=/i.test(typed);
