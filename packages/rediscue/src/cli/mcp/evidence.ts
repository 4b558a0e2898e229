import { mcpErrors } from './errors.ts';

/** Enough for all calls about one incident. A report has about 40 kB. */
const maxDocuments = 30;

/**
 * The whole documents behind short results. `r3` is the third one, `r3.e7` the entry `e7` of its evidence, and
 * `r3.events.2` any other part of it.
 */
export class EvidenceBook {
  readonly #documents = new Map<string, unknown>();
  #last = 0;

  /** Returns its ID. */
  keep(document: unknown): string {
    this.#last += 1;
    const id = `r${this.#last}`;
    this.#documents.set(id, document);
    this.#documents.delete(`r${this.#last - maxDocuments}`);
    return id;
  }

  /** Throws `mcp/unknown-evidence`. */
  find(id: string): unknown {
    const [name = '', ...path] = id.split('.');
    const found = path.reduce(partOf, this.#documents.get(name));
    if (found === undefined) throw mcpErrors.unknownEvidence({});
    return found;
  }
}

function partOf(whole: unknown, name: string): unknown {
  if (typeof whole !== 'object' || whole === null) return undefined;
  if (Object.hasOwn(whole, name)) return (whole as Record<string, unknown>)[name];
  const { evidence } = whole as { evidence?: unknown };
  return Array.isArray(evidence) ? evidence.find((entry) => entry?.id === name) : undefined;
}
