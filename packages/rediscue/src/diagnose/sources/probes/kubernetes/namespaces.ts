import { asObject } from '../../../../common/values/json.ts';
import type { NotChecked } from '../../../../facts/index.ts';
import { text } from '../runtime/json.ts';
import type { Api } from './api.ts';
import { ClusterFault } from './fault.ts';
import type { ClusterName } from './names.ts';
import { type Namespace, readNamespace } from './namespace.ts';

/** The requested namespace, and others, which are read when a name refers to them. */
export class Namespaces {
  readonly own: Namespace;
  readonly #api: Api;
  readonly #note: (note: NotChecked) => void;
  readonly #others = new Map<string, Promise<Namespace>>();

  constructor(api: Api, own: Namespace, note: (note: NotChecked) => void) {
    this.#note = note;
    this.#api = api;
    this.own = own;
  }

  /** Null: the requested one. */
  get(name: string | null): Promise<Namespace> {
    if (name === null || name === this.own.name) return Promise.resolve(this.own);
    return this.#others.getOrInsertComputed(name, () => this.#read(name));
  }

  /** If not even its pods can be read, the caller says that once. */
  async #read(name: string): Promise<Namespace> {
    const notes: NotChecked[] = [];
    const space = await readNamespace(this.#api, name, (note) => notes.push(note));
    if (space.pods !== null && space.services !== null) notes.forEach(this.#note);
    return space;
  }

  /** The namespaces that have a Service of that name. None if we may not search the whole cluster. */
  async withService(name: string): Promise<string[]> {
    try {
      const { items } = await this.#api.list('/api/v1/services', { fieldSelector: `metadata.name=${name}` });
      return items.flatMap(({ metadata }) => text(asObject(metadata).namespace) ?? []);
    } catch (error) {
      if (error instanceof ClusterFault) return [];
      throw error;
    }
  }

  /** Whether a Service with that name exists. Null: we may not ask. */
  async hasService({ service, namespace }: ClusterName): Promise<boolean | null> {
    try {
      const { items } = await this.#api.list(`/api/v1/namespaces/${encodeURIComponent(namespace ?? '')}/services`, {
        fieldSelector: `metadata.name=${service}`,
      });
      return items.length > 0;
    } catch (error) {
      if (error instanceof ClusterFault) return error.kind === 'forbidden' ? null : false;
      throw error;
    }
  }
}
