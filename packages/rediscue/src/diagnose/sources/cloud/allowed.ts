/** The addresses that a provider lets in; null where its list is empty or lets everybody in. */
export function allowedIn(list: unknown): string[] | null {
  const all = Array.isArray(list) ? list.filter((each) => typeof each === 'string') : [];
  return all.length === 0 || all.some((range) => /^(0\.0\.0\.0|::)\/0$/.test(range)) ? null : all;
}
