/** `redis://app@host` for `redis://app:***@host`: what a person can type again. */
export const withoutPassword = (name: string): string => name.replace(/:?\*\*\*[^/@]*@/, '@').replace('//@', '//');
