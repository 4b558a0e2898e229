export const upperFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** A noun phrase at the start of a sentence: `the app` gets a capital letter, and a name such as `web` doesn't. */
export const upperArticle = (phrase: string): string => (phrase.startsWith('the ') ? upperFirst(phrase) : phrase);
