/** The program's version, as in package.json; a test holds the two together. */
export const version = '0.6.0';
