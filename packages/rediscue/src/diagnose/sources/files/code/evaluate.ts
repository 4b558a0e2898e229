import { anyOf, none, textValue, unknown, type Value } from '../settings/index.ts';
import { called } from './calls.ts';
import { changed } from './changes.ts';
import { compared, eitherOf, firstOf, partAt, returned } from './choices.ts';
import type { Language } from './language.ts';
import { loaded } from './loaded.ts';
import { imported, item, member } from './members.ts';
import { argumentFor, declaredFunction } from './names-of.ts';
import { Origins } from './origins.ts';
import type { Project } from './project.ts';
import { asValue, bounded, laidOver, oneOf, type Shape, type Table as ShapeTable } from './shape.ts';
import { inRow } from './sums.ts';
import {
  type Argument,
  type Binding,
  type Call,
  lastName,
  type Node,
  placeOf,
  type Scope,
  type Span,
  type Table,
} from './syntax/tree.ts';
import { Turns } from './turns.ts';

/** Deeper expressions and longer ways over names are unknown. */
const maxDepth = 40;
/** Steps of one question. */
const maxSteps = 4_000;
/** The same with names of whole files, each of which has steps of its own. */
const maxTotal = 40_000;
/** Steps for a whole project. Later questions, of which large projects have thousands, get only a few. */
const maxAll = 1_500_000;
const fewSteps = 300;
const maxCalls = 5;
/** Names of files that need each other. */
const maxNested = 12;

/** Values that the parameters of a called function have. */
interface Frame {
  scope: Scope;
  values: ReadonlyMap<string, Shape>;
  up: Frame | null;
}

/** `@property`: a function that is read like a value. */
const isProperty = (node: Node): boolean => /^(?:\w*property|computed_field)$/.test(lastName(node));

/** Evaluates expressions without running anything. Every question ends after a bounded number of steps. */
export class Evaluator {
  readonly project: Project;
  readonly language: Language;
  readonly origins: Origins;
  readonly #busy = new Set<unknown>();
  #frame: Frame | null = null;
  #depth = 0;
  #steps = 0;
  #total = 0;
  #all = 0;
  #most = maxTotal;
  #calls = 0;
  #isLocal = false;
  /** Values of names of whole files. */
  readonly #constants = new WeakMap<readonly Binding[], Shape>();
  #nested = 0;
  /** Something was asked for that depends on itself. */
  #isRing = false;
  /** Results for the current question. They are valid while the parameters stay the same. */
  #known = new Map<Node, Shape>();
  readonly #turns = new Turns();
  /** Clients that came up. */
  clients = new Set<Node>();
  /** Clients that calls make, by the table of libraries. */
  made: ((call: Call) => Shape | null) | null = null;

  constructor(project: Project, language: Language) {
    this.project = project;
    this.language = language;
    this.origins = new Origins(project, language);
  }

  value(node: Node | null | undefined): Value {
    return asValue(this.handed(node));
  }

  shape(node: Node | null | undefined): Shape {
    if (this.#depth === 0) {
      this.#all += this.#total;
      this.#steps = 0;
      this.#total = 0;
      this.#most = this.#all > maxAll ? fewSteps : maxTotal;
      this.#known.clear();
    }
    this.#steps += 1;
    this.#total += 1;
    const known = node && this.#known.get(node);
    if (!node || (!known && (this.#depth >= maxDepth || this.#steps > maxSteps || this.#total > this.#most)))
      return unknown;
    this.#depth += 1;
    const given = known ?? this.#shape(node);
    const shape = given.kind === 'unknown' && !known ? (loaded(node, this) ?? given) : given;
    this.#depth -= 1;
    if (node.kind === 'call' || node.kind === 'member') this.#known.set(node, shape);
    if (shape.kind === 'client') this.clients.add(shape.at);
    return shape;
  }

  #shape(node: Node): Shape {
    switch (node.kind) {
      case 'text':
        return textValue(node.text, placeOf(node));
      case 'row':
        return bounded(inRow(node, this));
      case 'nothing':
        return none;
      case 'name':
        return this.#name(node);
      case 'member':
        return this.language.setting?.(node, this) ?? member(this, node);
      case 'item':
        return this.language.setting?.(node, this) ?? item(this, node);
      case 'table':
        return this.#described(node);
      case 'call':
        return called(this, node);
      case 'first':
        return firstOf(this, node);
      case 'either':
        return eitherOf(this, node);
      case 'compared':
        // `getenv('REDIS_TLS') == 'true'` is that switch; other comparisons are conditions.
        return compared(this, node);
      case 'each':
        // A value from this iteration of a loop says nothing about the next one.
        this.#isRing ||= this.#turns.isActive;
        return this.#turns.itemOf(node, this.shape(node.of));
      case 'import':
        return imported(this, node);
      case 'function':
        return this.language.grammar.isScript ? { kind: 'function', scope: node.scope } : unknown;
      default:
        return unknown;
    }
  }

  /** The results of code in a loop, one for each item. Loops that begin outside of `within` don't count. */
  turns<T>(at: Span, within: Span | null, evaluate: () => T): T[] {
    const known = this.#known;
    const results = this.#turns.each(at, within, () => {
      this.#known = new Map();
      return evaluate();
    });
    this.#known = known;
    return results;
  }

  #described(node: Table): Shape {
    const table = this.table(node);
    return (table.kind === 'table' ? this.language.described?.(node, table) : null) ?? table;
  }

  table({ entries, ...node }: Pick<Table, 'entries' | 'from' | 'scope'>): Shape {
    const place = node.scope.source.at(node);
    if (entries.length > 0 && entries.every(({ key, isSpread }) => key === null && !isSpread))
      return { kind: 'items', items: entries.slice(0, 100).flatMap((each) => this.#items(each)), place };
    let table: ShapeTable = { kind: 'table', entries: new Map(), isOpen: false, place };
    for (const { key, value, isSpread } of entries.slice(0, 400)) {
      const shape = this.handed(value);
      if (key !== null) table.entries.set(key.toLowerCase(), shape);
      else if (isSpread || shape.kind === 'table') table = laidOver(table, shape);
    }
    return table;
  }

  /** `Node(host, 7000) for host in hosts` is one for each. */
  #items(entry: Argument): Shape[] {
    const { value } = entry;
    return value.to < entry.to ? this.turns(value, entry, () => this.shape(value)) : [this.shape(value)];
  }

  #name({ name, scope }: Extract<Node, { kind: 'name' }>): Shape {
    for (let at: Scope | null = scope; at !== null; at = at.parent) {
      const bindings = at.names.get(name);
      if (!bindings) continue;
      const isParameter = at.parameters.includes(name);
      const given = isParameter ? this.#given(at, name) : undefined;
      if (given) return given;
      return isParameter ? this.#parameter(at, name, bindings) : this.ofBindings(bindings);
    }
    const isScript = this.language.grammar.isScript === true;
    const found = isScript ? unknown : this.ofBindings(this.project.find(name, null, scope.source));
    return found.kind === 'unknown' ? (this.language.named?.(name, this) ?? found) : found;
  }

  #given(scope: Scope, name: string): Shape | undefined {
    for (let frame = this.#frame; frame !== null; frame = frame.up)
      if (frame.scope === scope) return frame.values.get(name);
    return undefined;
  }

  once<T>(subject: unknown, evaluate: () => T): T | null {
    this.#isRing ||= this.#busy.has(subject);
    if (this.#busy.has(subject)) return null;
    this.#busy.add(subject);
    const result = evaluate();
    this.#busy.delete(subject);
    return result;
  }

  /** The value of a name. A file-level name is the same for all callers, so it is evaluated once. */
  ofBindings(bindings: readonly Binding[]): Shape {
    const isShared = bindings[0]?.scope.kind === 'file';
    // During another evaluation, names that are already being evaluated count as unknown.
    if (!isShared && (this.#busy.size > 0 || this.#frame !== null || this.#isLocal)) return this.#ofBindings(bindings);
    const known = this.#constants.get(bindings);
    if (known || this.#nested >= maxNested) return known ?? this.#ofBindings(bindings);
    const outer = [this.#steps, this.#depth, this.#calls, this.#isRing] as const;
    const [frame, isLocal, question] = [this.#frame, this.#isLocal, this.#known];
    [this.#steps, this.#depth, this.#calls, this.#isRing] = [0, 1, 0, false];
    [this.#frame, this.#isLocal, this.#known] = [null, false, new Map()];
    this.#nested += 1;
    const shape = this.#ofBindings(bindings);
    if (!this.#isRing) this.#constants.set(bindings, shape);
    this.#nested -= 1;
    [this.#frame, this.#isLocal, this.#known] = [frame, isLocal, question];
    [this.#steps, this.#depth, this.#calls, this.#isRing] = [outer[0], outer[1], outer[2], outer[3] || this.#isRing];
    return shape;
  }

  /** Several values where it was given several times. */
  #ofBindings(bindings: readonly Binding[]): Shape {
    const values = bindings.slice(0, 20).flatMap((binding) => {
      this.#isRing ||= this.#busy.has(binding);
      if (this.#busy.has(binding)) return [];
      this.#busy.add(binding);
      const filled =
        this.language.declared?.(binding, this) ??
        binding.annotations.map((each) => this.language.annotated?.(each, this)).find((each) => each);
      const { value } = binding;
      const isCalled =
        value?.kind === 'function' && (this.language.grammar.bareCalls || value.scope.annotations.some(isProperty));
      const given = isCalled ? this.resultOf(value.scope) : value && this.shape(value);
      const shape = filled ?? given;
      this.#busy.delete(binding);
      return shape ? partAt(shape, binding.index) : [];
    });
    const [only = unknown] = values;
    const shape = values.length > 1 ? oneOf(values) : only;
    return shape.kind === 'table' ? changed(shape, bindings, this) : shape;
  }

  /** The value of a name within its own function, ignoring the callers. */
  local(bindings: readonly Binding[]): Value {
    this.#isLocal = true;
    const value = asValue(this.ofBindings(bindings));
    this.#isLocal = false;
    return value;
  }

  /** The values that callers pass for a parameter, and its default if a caller passes none. */
  #parameter(scope: Scope, name: string, bindings: readonly Binding[]): Shape {
    const fallback = () => this.ofBindings(bindings);
    if (this.#isLocal || this.#calls >= maxCalls || scope.name === '' || this.#busy.has(scope)) return fallback();
    const holder =
      scope.parent?.kind === 'type' && /^(?:constructor|__init__|__construct|initialize|init)$/.test(scope.name)
        ? scope.parent.name
        : scope.name;
    const calls = this.project.callsOf(holder);
    if (calls.length === 0 || calls.length > 8) return fallback();
    this.#busy.add(scope);
    this.#calls += 1;
    const outer = this.#frame;
    this.#frame = null;
    const given = calls.map((call) => argumentFor(name, scope, call));
    const values = given.map((each) => (each ? this.handed(each.value) : fallback()));
    this.#frame = outer;
    this.#calls -= 1;
    this.#busy.delete(scope);
    return values.some(({ kind }) => kind === 'table') ? oneOf(values) : anyOf(values.map((each) => asValue(each)));
  }

  /** An argument's value; for a function, its return value. */
  handed(node: Node | null | undefined): Shape {
    if (node?.kind === 'function') return this.resultOf(node.scope) ?? unknown;
    const shape = this.shape(node);
    return shape.kind === 'function' ? (this.resultOf(shape.scope) ?? unknown) : shape;
  }

  /** The value of a function of the project. */
  followed(call: Call, path: string): Shape {
    if (this.#calls >= maxCalls || this.#busy.has(call)) return unknown;
    const scope = this.functionOf(call, path);
    if (!scope) return unknown;
    const values = new Map(
      scope.parameters.map((name) => {
        const given = argumentFor(name, scope, call);
        return [name, given ? this.shape(given.value) : this.ofBindings(scope.names.get(name) ?? [])];
      }),
    );
    this.#busy.add(call);
    this.#calls += 1;
    const outer = this.#frame;
    const known = this.#known;
    this.#frame = { scope, values, up: outer };
    this.#known = new Map();
    const value = this.resultOf(scope) ?? unknown;
    this.#frame = outer;
    this.#known = known;
    this.#calls -= 1;
    this.#busy.delete(call);
    return value;
  }

  /** What a function returns; null for none. */
  resultOf(scope: Scope | null): Shape | null {
    if (scope === null || scope.returns.length === 0) return null;
    return returned(scope.returns.slice(0, 16).map((each) => this.shape(each)));
  }

  /** The project's function that a call refers to; null if there is none, or several. */
  functionOf(call: Call, path: string): Scope | null {
    if (!this.language.grammar.isScript) return declaredFunction(call, path, this.project);
    const shape = this.shape(call.callee);
    if (shape.kind === 'function') return shape.scope;
    // `this.environment.getRedisUrl()`, whatever is injected there.
    const name = call.callee.kind === 'member' && shape.kind === 'unknown' ? call.callee.name : '';
    return /redis|valkey|cache|queue|broker/i.test(name) ? this.project.methodOf(name) : null;
  }
}
