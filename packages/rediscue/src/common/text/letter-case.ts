export const upperFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

/** A noun phrase at the start of a sentence: `the app` gets a capital letter, and a name such as `web` doesn't. */
export const upperArticle = (phrase: string): string => (phrase.startsWith('the ') ? upperFirst(phrase) : phrase);

/** English words that have a capital letter only where they begin a sentence. Names keep their case. */
const ordinaryWord =
  /^(?:The|This|An?|No|Nothing|None|One|Your|Its|In|Inside|On|Only|Without|With|Where|Every|All)(?=,? )/;

export const upperOrdinaryWord = (text: string): string =>
  ordinaryWord.test(upperFirst(text)) ? upperFirst(text) : text;

export const lowerOrdinaryWord = (text: string): string => text.replace(ordinaryWord, lowerFirst);
