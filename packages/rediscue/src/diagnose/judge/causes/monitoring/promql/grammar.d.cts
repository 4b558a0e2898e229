export function loadParser(): import('@lezer/lr').LRParser;
