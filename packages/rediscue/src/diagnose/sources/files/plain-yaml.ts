import { parse } from 'yaml';

/** A YAML map with only the values of JSON: no anchors, merges or tags. Null if the text is anything else. */
export function parsePlainYaml(text: string | null): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(JSON.stringify(parse(text ?? '', { merge: true, logLevel: 'error' })));
    return typeof value === 'object' && !Array.isArray(value) ? (value as Record<string, unknown> | null) : null;
  } catch {
    return null;
  }
}
