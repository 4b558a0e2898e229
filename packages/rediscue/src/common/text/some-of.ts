const shownNames = 6;

/** The first names of a list, and how many more it has. */
export const someOf = (names: readonly string[]): string =>
  names.slice(0, shownNames).join(', ') + (names.length > shownNames ? ` and ${names.length - shownNames} more` : '');
