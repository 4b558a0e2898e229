import type { FilePlace } from '../../../../facts/index.ts';
import { type Node, scalarAt } from '../kubernetes/tree.ts';

/** Values of a chart by their paths, such as `replica.replicaCount`. It remembers which were asked for. */
export class Values {
  readonly root: Node;
  readonly #asked = new Set<string>();

  constructor(root: Node) {
    this.root = root;
  }

  /** The first of several synonymous paths that is set. An empty text counts as unset. */
  text(...paths: readonly string[]): string | null {
    for (const path of paths) this.#asked.add(path);
    for (const path of paths) {
      const found = scalarAt(this.root, ...path.split('.'));
      if (found !== undefined && found.text !== '') return found.text;
    }
    return null;
  }

  number(...paths: readonly string[]): number | null {
    const text = this.text(...paths);
    return text !== null && /^\d{1,6}$/.test(text) ? Number(text) : null;
  }

  flag(...paths: readonly string[]): boolean | null {
    const text = this.text(...paths);
    return text === null ? null : text === 'true';
  }

  /** The place of the first of these paths that is set. */
  place(...paths: readonly string[]): FilePlace | null {
    return (
      paths.map((path) => scalarAt(this.root, ...path.split('.'))?.place).find((place) => place !== undefined) ?? null
    );
  }

  /** Whether any value below a path is set. */
  has(path: string): boolean {
    return this.leaves().some((leaf) => leaf.path === path || leaf.path.startsWith(`${path}.`));
  }

  /** Everything that says something: empty texts, lists and maps leave a chart as it is. */
  leaves(): { path: string; place: FilePlace; text: string; isAsked: boolean }[] {
    const found: { path: string; place: FilePlace; text: string; isAsked: boolean }[] = [];
    const visit = (node: Node, path: readonly string[]): void => {
      if (node.is === 'map') for (const [key, value] of node.entries) visit(value, [...path, key]);
      else if (node.is === 'list' ? node.items.length > 0 : node.text !== '') {
        const name = path.join('.');
        found.push({
          path: name,
          place: node.place,
          text: node.is === 'scalar' ? node.text : '',
          isAsked: this.#asked.has(name),
        });
      }
    };
    visit(this.root, []);
    return found;
  }
}
