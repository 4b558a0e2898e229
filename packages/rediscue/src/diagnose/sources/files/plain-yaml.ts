import { parse } from 'yaml';

/**
 * A YAML map as Helm and kustomize read it, with only the values of JSON: no anchors, tags or dates. Null if the text
 * is anything else.
 */
export function parsePlainYaml(text: string | null): Record<string, unknown> | null {
  try {
    const value: unknown = JSON.parse(JSON.stringify(parse(text ?? '', { version: '1.1', logLevel: 'error' })));
    return typeof value === 'object' && !Array.isArray(value) ? (value as Record<string, unknown> | null) : null;
  } catch {
    return null;
  }
}
