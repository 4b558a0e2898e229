import type { ClientLibrary, Takes } from '../../clients/types.ts';
import type { ReadingProblem, Use } from '../reading.ts';
import type { ClientPart } from '../settings/index.ts';
import { joinAlternatives } from './alternatives.ts';
import { partsOf } from './arguments.ts';
import {
  bindingsOf,
  blocksOf,
  fieldsOf,
  functionOf,
  isGivenAtOnce,
  isMarked,
  isWithin,
  ownedPath,
} from './call-context.ts';
import { setParts, socket, usesOfFound, withAddress } from './client-uses.ts';
import type { Evaluator } from './evaluate.ts';
import { ignoredIn } from './ignored.ts';
import { fieldOf, Libraries, type LibrarySymbol, type MajorOf, own } from './libraries.ts';
import { optionParts, withNested } from './options.ts';
import type { Shape } from './shape.ts';
import {
  type Argument,
  type Call,
  lastName,
  type Node,
  pathOf,
  placeOf,
  type Scope,
  type Source,
  type Table,
  textIn,
} from './syntax/tree.ts';
import { addressFrom, lacksAddress } from './unread.ts';

const namesCluster = (symbol: LibrarySymbol | null): boolean => /cluster|universal/i.test(symbol?.name ?? '');

interface FoundClient {
  library: ClientLibrary;
  parts: ClientPart[];
  /** Settings by the names of fields and setters. */
  fields: Readonly<Record<string, Takes>>;
  /** It is given something that the files do not show. */
  isOpen?: boolean;
  /** It is given a client, or a pool of them, that is made elsewhere. */
  isElsewhere?: boolean;
  /** It, or a client that it is given, is made for a cluster. */
  isForCluster?: boolean;
  /** Clients that it is given. */
  given?: ReadonlySet<Node>;
  /** A setting that it is given and that the library doesn't read. */
  ignored?: Use['ignored'];
}

/** Uses whose library is the only one that a client is made for. */
const exclusive = new Set(['SESSION', 'QUEUE', 'CACHE', 'PUBSUB']);

/** Reads what code gives to clients, by the table of libraries. */
export class ClientReader {
  readonly #own: Evaluator;
  readonly #libraries: readonly ClientLibrary[];
  readonly #names: Libraries;
  /** Names of all fields and setters. */
  readonly #setters: ReadonlySet<string>;
  /** The clients in the source that is being read. */
  #clients = new Map<Node, FoundClient>();
  #inner = new Set<Node>();
  /** Clients of which no file shows what they connect to. */
  readonly unread: Pick<ReadingProblem, 'place' | 'client'>[] = [];

  constructor(evaluator: Evaluator, libraries: readonly ClientLibrary[], majorOf: MajorOf = () => null) {
    this.#own = evaluator;
    this.#libraries = libraries;
    this.#names = new Libraries(evaluator, libraries, majorOf);
    const types = libraries.flatMap(({ types = {} }) => Object.values(types));
    this.#setters = new Set(types.flatMap((fields) => Object.keys(fields)));
    if (evaluator.language.grammar.isScript) evaluator.made = (call) => this.#made(call);
  }

  /** A client as a value, which others may be given. */
  #made(call: Call): Shape | null {
    const client = this.#clientOf(call);
    if (!client) return null;
    // `connectRedis(session)` gives the class.
    if (client.parts.length === 0 && !call.isNew && !client.library.alone) return this.#own.shape(call.callee);
    const { library, ignored } = client;
    const parts = client.isOpen ? client.parts : withAddress(client.parts, library, placeOf(call), ignored);
    return { kind: 'client', parts, at: call };
  }

  /** The uses of all clients that a source makes. */
  usesIn(source: Source): Use[] {
    this.#clients = new Map();
    this.#inner = new Set();
    for (const table of source.tables) this.#typed(table);
    for (const call of source.calls) this.#called(call);
    this.#assigned(source);
    if (this.#clients.size > 0 || source.calls.some((call) => this.#setters.has(lastName(call.callee))))
      this.#setLater(source);
    this.#handOver();
    if (this.#own.language.grammar.isScript) joinAlternatives(source, this.#clients);
    const hasCluster = this.#clients.values().some(({ isForCluster }) => isForCluster);
    return [...this.#clients].flatMap(([node, client]) => {
      // `ParseURL` makes no client itself.
      if (hasCluster && /^parse/i.test(this.#nameIn(node)?.name ?? '')) client.isForCluster = true;
      const place = placeOf(node);
      const uses = usesOfFound({ ...client, place, holder: node.kind === 'call' ? node.holder : null });
      const from = lacksAddress(client, uses) ? addressFrom(node, this.#own.project) : null;
      if (from) this.unread.push({ place, client: from });
      const handed = [...(client.given ?? [])].map(placeOf);
      return handed.length === 0 ? uses : uses.map((use) => ({ ...use, handed }));
    });
  }

  /** A client created for a queue or a store belongs to it. A client that others may also use stays separate. */
  #handOver(): void {
    for (const [user, { library, given, parts }] of this.#clients)
      for (const node of exclusive.has(library.use ?? '') && parts.length > 0 ? (given ?? []) : [])
        if (node.kind === 'call' && user.kind === 'call' && isWithin(user.scope, functionOf(node.scope)))
          this.#clients.delete(node);
  }

  #typed(table: Table): void {
    const found = table.type ? this.#names.named(table.type) : null;
    const fields = found ? own(found.library.types ?? {}, found.name) : undefined;
    if (!found || !fields || this.#inner.has(table)) return;
    const { library } = found;
    // Empty settings have the default address only where nothing can fill them before they are used.
    const isOpen = library.alone !== undefined && !isGivenAtOnce(table);
    if (isOpen && table.entries.length === 0 && table.holder === null) return;
    this.#putEach(table, () => ({
      library,
      fields,
      parts: this.#ofFields(table, fields, found),
      isOpen,
      isForCluster: namesCluster(found),
    }));
  }

  /** A loop makes one client for each of its items. */
  #putEach(node: Call | Table, read: () => FoundClient | null): void {
    for (const [turn, client] of this.#own.turns(node, null, read).entries())
      if (client) this.#clients.set(turn === 0 ? node : { ...node }, client);
  }

  #called(call: Call): void {
    if (!this.#inner.has(call)) this.#putEach(call, () => this.#clientOf(call));
  }

  #clientOf(call: Call): FoundClient | null {
    const found = this.#names.named(call.callee);
    const takes = found?.takes;
    if (!found || takes === undefined) return null;
    const { types = {}, makes = {}, options = {} } = found.library;
    const fields =
      own(types, own(makes, found.name) ?? found.name.replace(/\..*$/, '')) ?? Object.values(types)[0] ?? options;
    const outer = this.#own.clients;
    const inner = new Set<Node>();
    this.#own.clients = inner;
    const client = { library: found.library, fields, ...this.#givenTo(call.given, takes, found, call), given: inner };
    this.#own.clients = outer;
    return { ...client, isForCluster: [found, ...[...inner].map(this.#nameIn)].some(namesCluster) };
  }

  /** The settings in a call's arguments, including named ones, in tables or among the other arguments. */
  #givenTo(
    given: readonly Argument[],
    takes: Takes,
    of: LibrarySymbol,
    at: Node,
  ): Pick<FoundClient, 'parts' | 'isOpen' | 'isElsewhere' | 'ignored'> {
    const { options, marked } = of.library;
    if (marked && !isMarked(given, marked)) return { parts: [], isOpen: true };
    const words = takes.split(' ');
    // Any argument may hold an address, except empty settings that are created in place.
    const isEmpty = (value: Node) =>
      value.kind === 'call' && value.given.length === 0 && this.#nameIn(value)?.library.id === of.library.id;
    const isGiven =
      of.library.alone !== undefined && given.some(({ value }, index) => words[index] !== '-' && !isEmpty(value));
    if (!options) return { parts: this.#ofArguments(given, takes, of), isOpen: isGiven };
    const shapes = given.map(({ key, isSpread, value }) => (key === null && !isSpread ? this.#own.shape(value) : null));
    const texts = given.filter((_, index) => shapes[index] && shapes[index].kind !== 'table');
    const named = given
      .filter((each) => !texts.includes(each))
      .map((each) => ({ ...each, isSpread: each.key === null }));
    // Only Ruby lets `**options` override the named arguments beside it.
    if (!this.#own.language.grammar.bareCalls) named.sort((a, b) => Number(a.key !== null) - Number(b.key !== null));
    const scope = at.kind === 'call' ? at.scope : at.source.scope;
    const table = this.#own.table({ entries: named, from: at.from, scope });
    const parts = [
      ...this.#ofArguments(texts, takes, of),
      ...(table.kind === 'table'
        ? optionParts(table, options, withNested(this.#own.language.forms, of.library.nested))
        : []),
    ];
    const isElsewhere = named.some(({ key }) => own(options, key?.toLowerCase() ?? '') === 'client');
    const isOpen =
      isElsewhere ||
      (table.kind === 'table' && table.isOpen) ||
      shapes.some((shape, index) => shape?.kind === 'unknown' && words[index] !== '-');
    const ignored = ignoredIn(named, of.library, this.#own);
    return { parts, isOpen, isElsewhere, ...(ignored ? { ignored } : {}) };
  }

  #nameIn = (node: Node): LibrarySymbol | null => (node.kind === 'call' ? this.#names.named(node.callee) : null);

  /** `Resque.redis = …`, `cache_store :redis_cache_store, { … }`. */
  #assigned(source: Source): void {
    const blocks = new Map(source.calls.flatMap((call) => blocksOf(call).map((scope) => [scope, call] as const)));
    for (const library of this.#libraries) {
      const { given = {}, drivers } = library;
      if (!library.given && !drivers) continue;
      const of = { library, name: '' };
      for (const { target, value } of source.stores) {
        const path = ownedPath(target, blocks);
        const takes = own(given, path) ?? own(given, path.replace(/^.*(?=\.\w+\.\w+$)/, ''));
        if (takes !== undefined) this.#put(value, [argument(value)], takes, of);
        const list = value.kind === 'table' && value.entries.every(({ key }) => key === null) ? value.entries : null;
        this.#driver(value, lastName(target), list ?? [argument(value)], of);
      }
      for (const call of source.calls) this.#driver(call, lastName(call.callee), call.given, of);
      for (const table of source.tables) if (table.entries[0]?.key === null) this.#child(table, of);
    }
  }

  /** Elixir's `{Redix, host: "cache"}` and `{Redix, {"redis://cache", name: :cache}}`, which a supervisor starts. */
  #child(table: Table, of: LibrarySymbol): void {
    const [name, first] = table.entries;
    const inner =
      table.entries.length === 2 && first?.key === null && first.value.kind === 'table' ? first.value : null;
    const given = inner?.entries[0]?.key === null ? inner.entries : table.entries.slice(1);
    if (name) this.#driver(table, 'child', [name, ...given], of);
  }

  #driver(node: Node, setting: string, [driver, ...rest]: readonly Argument[], of: LibrarySymbol): void {
    const name = driver?.value.kind === 'text' ? driver.value.text : driver && pathOf(driver.value);
    const takes = name ? own(of.library.drivers ?? {}, `${setting} ${name}`) : undefined;
    if (takes !== undefined) this.#put(node, rest, takes, of);
  }

  /** Clients that are created inside the arguments belong to that library. */
  #put(node: Node, given: readonly Argument[], takes: Takes, of: LibrarySymbol): void {
    const { library } = of;
    const inner = [...this.#clients].filter(([{ from, to }]) => from >= node.from && to <= node.to);
    for (const [, client] of inner) client.library = library;
    if (inner.length === 0) this.#clients.set(node, { library, fields: {}, ...this.#givenTo(given, takes, of, node) });
  }

  #ofFields(table: Table, fields: FoundClient['fields'], of: LibrarySymbol): ClientPart[] {
    const given = new Map(table.entries.flatMap(({ key, value }) => (key === null ? [] : [[key, value] as const])));
    const isUnix = textIn(given.get('Network')) === 'unix';
    const parts = [...given].flatMap(([key, value]): ClientPart[] => {
      const inner = value.kind === 'table' && value.type ? this.#names.named(value.type) : null;
      const more = inner?.library === of.library ? own(of.library.types ?? {}, inner.name) : undefined;
      if (value.kind === 'table' && more) {
        this.#inner.add(value);
        return this.#ofFields(value, more, of);
      }
      const takes = own(fields, key);
      return takes === undefined ? [] : this.#ofArguments([argument(value)], takes, of);
    });
    // One list of addresses serves all kinds of servers: the name of a primary shows that they are Sentinels.
    const hasPrimary = parts.some(({ setting }) => setting === 'SENTINEL_NAME');
    return parts.map((part) => {
      if (part.setting !== 'URL') return part;
      return hasPrimary || isUnix
        ? { setting: hasPrimary ? 'SENTINELS' : 'URL', value: isUnix ? socket(part.value) : part.value }
        : part;
    });
  }

  #ofArguments(given: readonly Argument[], takes: Takes, of: LibrarySymbol): ClientPart[] {
    const isUnix = given.some(({ value }) => textIn(value) === 'unix');
    const parts = partsOf(takes, given, this.#own).map((part) =>
      isUnix && part.setting === 'URL' ? { ...part, value: socket(part.value) } : part,
    );
    // `redis.DialPassword("…")` among the arguments.
    const options = given.flatMap(({ value }): ClientPart[] => {
      const inner = this.#nameIn(value);
      const more = inner?.library === of.library ? own(of.library.calls ?? {}, inner.name) : undefined;
      if (value.kind !== 'call' || more === undefined) return [];
      this.#inner.add(value);
      return this.#ofArguments(value.given, more, of);
    });
    return [...parts, ...options];
  }

  /** `options.Password = …`, `config.setPassword(…)`, `builder().withPassword(…)`. */
  #setLater(source: Source): void {
    const known = new Map<Node, FoundClient | null>();
    for (const { target, value, scope } of source.stores) {
      const client = target.kind === 'member' ? this.#behind(target.of, scope, known) : null;
      const takes = client && target.kind === 'member' ? fieldOf(client.fields, target.name) : undefined;
      // The call that switches TLS on may be behind a condition.
      if (client && takes && takes !== 'tls') setParts(client.parts, partsOf(takes, [argument(value)], this.#own));
    }
    // In a chain, inner calls end first. In that order, each call's receiver is already known.
    for (const call of source.calls.toSorted((a, b) => a.to - b.to)) {
      const { callee } = call;
      if (callee.kind !== 'member') continue;
      // `options.EndPoints.Add(…)`
      const { of } = callee;
      const list = of.kind === 'member' && callee.name === 'Add' ? { of: of.of, name: `${of.name}.Add` } : callee;
      if (!this.#setters.has(list.name)) continue;
      const client = this.#behind(list.of, call.scope, known);
      known.set(call, client);
      const takes = client ? own(client.fields, list.name) : undefined;
      const parts = client && takes !== undefined ? partsOf(takes, call.given, this.#own) : [];
      if (list === callee) setParts(client?.parts ?? [], parts);
      else client?.parts.push(...parts);
    }
    this.#joinGiven(known);
  }

  /** A client that is given settings which were made before has them too. */
  #joinGiven(known: Map<Node, FoundClient | null>): void {
    for (const [node, client] of [...this.#clients, ...known]) {
      if (!client || node.kind !== 'call') continue;
      for (const { value } of node.given) {
        const other = this.#behind(value, node.scope, known);
        if (!other || other === client || other.library.id !== client.library.id) continue;
        client.parts.push(...other.parts.splice(0));
      }
    }
  }

  /** The client that an expression is: one that was made there, or what a variable holds. */
  #behind(node: Node, scope: Scope, known: Map<Node, FoundClient | null>): FoundClient | null {
    let at: Node | null = node;
    for (let steps = 0; at !== null && steps < 60; steps += 1) {
      const found = this.#clients.get(at) ?? known.get(at);
      if (found !== undefined) return found;
      if (at.kind === 'call') at = at.callee.kind === 'member' ? at.callee.of : null;
      else if (at.kind === 'name') {
        const binding = bindingsOf(at.name, scope).at(-1);
        at = binding?.value ?? null;
        if (binding && (at === null || at.kind !== 'call' || !this.#clients.has(at))) {
          const typed = this.#ofType(binding.type, binding.value ?? node);
          if (typed) return typed;
        }
      } else if (at.kind === 'member' && at.of.kind === 'name' && /^(?:\$?this|self|cls)$/.test(at.of.name)) {
        at = fieldsOf(at.name, at.of.scope).at(-1)?.value ?? null;
      } else at = at.kind === 'first' ? (at.values.at(-1) ?? null) : null;
    }
    return null;
  }

  /** `SingleServerConfig config` is one, wherever it comes from. */
  #ofType(type: string, node: Node): FoundClient | null {
    const name = type.replace(/<.*$/s, '').replace(/^.*[.*&\\]/, '');
    for (const library of name === '' ? [] : this.#libraries) {
      const fields = own(library.types ?? {}, name);
      if (!fields) continue;
      const client = { library, fields, parts: [] };
      this.#clients.set(node, client);
      return client;
    }
    return null;
  }
}

const argument = (value: Node): Argument => ({ key: null, value, isSpread: false, from: value.from, to: value.to });
