import { biggerOf, type LargeKey } from '../largest.ts';

/** Totals for keys with similar names. While the tree is being filled, a node counts only the keys that end at it. */
export class PrefixNode {
  keys = 0;
  bytes = 0;
  /** Sum of the squares of their bytes: how much a sample may be off. */
  squares = 0;
  /** Those that never expire. */
  withoutExpiry = 0;
  withoutExpiryBytes = 0;
  /** When the last of those that expire does, in Unix milliseconds; 0: none does. */
  expiresBy = 0;
  biggest: LargeKey | null = null;
  /** One bit for each type. */
  types = 0;
  children: Map<string, PrefixNode> | null = null;
  /** It had more children than could be kept apart. */
  isCrowded = false;
  /** With everything below it, as of the last time that was added up. */
  weight = { keys: 0, bytes: 0 };

  /** Adds another node's numbers. */
  take(other: PrefixNode): void {
    this.keys += other.keys;
    this.bytes += other.bytes;
    this.squares += other.squares;
    this.withoutExpiry += other.withoutExpiry;
    this.withoutExpiryBytes += other.withoutExpiryBytes;
    this.types |= other.types;
    this.expiresBy = Math.max(this.expiresBy, other.expiresBy);
    this.biggest = biggerOf(this.biggest, other.biggest);
  }

  /** Takes in another node and all that is below it. Returns how many nodes there are fewer. */
  merge(other: PrefixNode): number {
    this.take(other);
    this.isCrowded ||= other.isCrowded;
    this.weight = { keys: this.weight.keys + other.weight.keys, bytes: this.weight.bytes + other.weight.bytes };
    let fewer = 1;
    for (const [part, child] of other.children ?? []) {
      this.children ??= new Map();
      const own = this.children.get(part);
      if (own === undefined) this.children.set(part, child);
      else fewer += own.merge(child);
    }
    return fewer;
  }

  /** Becomes one node with everything below it. Returns how many nodes there are fewer. */
  flatten(): number {
    let fewer = 0;
    for (const child of this.children?.values() ?? []) {
      fewer += 1 + child.flatten();
      this.take(child);
    }
    this.children = null;
    return fewer;
  }

  copy(): PrefixNode {
    const copy = new PrefixNode();
    copy.take(this);
    copy.isCrowded = this.isCrowded;
    if (this.children !== null)
      copy.children = new Map([...this.children].map(([part, child]) => [part, child.copy()]));
    return copy;
  }

  /** Adds up the weights of this node and all below it. */
  weigh(): void {
    this.weight = { keys: this.keys, bytes: this.bytes };
    for (const child of this.children?.values() ?? []) {
      child.weigh();
      this.weight.keys += child.weight.keys;
      this.weight.bytes += child.weight.bytes;
    }
  }
}
