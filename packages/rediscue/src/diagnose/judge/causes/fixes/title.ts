/**
 * Continues the first sentence of a fix's title, which says what to do. Later sentences give reasons and alternatives,
 * and `more` would seem to belong to those.
 */
export function continued(title: string, more: string): string {
  const end = title.search(/\.(?: [A-Z]|$)/);
  return end === -1 ? title + more : title.slice(0, end) + more + title.slice(end);
}
