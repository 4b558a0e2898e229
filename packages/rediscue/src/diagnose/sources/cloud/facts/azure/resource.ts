import { type Json, text } from '../json.ts';

/** `West Europe` and `westeurope` are one. */
const region = (location: string | null): string | null => location?.toLowerCase().replace(/\s+/g, '') ?? null;

/** The location of an Azure resource. */
export function resource(document: Json) {
  const id = text(document, 'id') ?? '';
  return {
    provider: 'azure' as const,
    project: /\/subscriptions\/([^/]+)/i.exec(id)?.[1] ?? null,
    region: region(text(document, 'location')),
    group: text(document, 'resourceGroup') ?? /\/resourceGroups\/([^/]+)/i.exec(id)?.[1] ?? null,
  };
}
