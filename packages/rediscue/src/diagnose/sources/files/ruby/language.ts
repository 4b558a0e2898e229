import type { Ask, Forms, Language } from '../code/language.ts';
import { asValue, type Shape } from '../code/shape.ts';
import { type Grammar, words } from '../code/syntax/grammar.ts';
import { type Call, type Node, pathOf, placeOf, textIn } from '../code/syntax/tree.ts';
import { none, variableValue } from '../settings/index.ts';

const hole = /#\{/y;

export const grammar: Grammar = {
  comments: [
    /#[^\n]*/y,
    /(?<=^|\n)=begin\b[\s\S]*?(?:\n=end\b[^\n]*|$)/y,
    /(?<=^|\n)__END__(?=\r?\n|$)[\s\S]*/y,
    // Character literals, and variables whose name is punctuation.
    /\?["'`()[\]{}](?=[\s),;]|$)/y,
    /\$["'`]/y,
  ],
  texts: [
    { open: /<<[~-]?'(?<id>\w+)'/y, close: '', escapes: 'none', isLong: true, isValueOnly: true },
    { open: /<<(?:[~-]?"(?<id>\w+)")/y, close: '', escapes: 'all', hole, isLong: true, isValueOnly: true },
    { open: /<<(?:[~-](?=\w)|(?=[A-Z]))(?<id>\w+)/y, close: '', escapes: 'all', hole, isLong: true, isValueOnly: true },
    { open: /:"/y, close: '"', escapes: 'all', is: 'symbol' },
    { open: /"/y, close: '"', escapes: 'all', hole, isLong: true },
    { open: /'/y, close: "'", escapes: 'quotes', isLong: true },
    { open: /`/y, close: '`', escapes: 'all', hole, isLong: true, is: 'other' },
    { open: /%[wWiI][^\w\s]/y, close: 'bracket', escapes: 'quotes', isLong: true, isValueOnly: true, is: 'words' },
    { open: /%r[^\w\s]/y, close: 'bracket', escapes: 'quotes', isLong: true, isValueOnly: true, is: 'other' },
    { open: /%q[^\w\s]/y, close: 'bracket', escapes: 'quotes', isLong: true, isValueOnly: true },
    { open: /%(?:Q[^\w\s]|[([{<|!])/y, close: 'bracket', escapes: 'all', hole, isLong: true, isValueOnly: true },
    // `a / b` is a division.
    { open: /\/(?![\s=])/y, close: '/', escapes: 'quotes', isValueOnly: true, is: 'other' },
  ],
  word: /(?:@@?|\$)?[\p{L}_][\p{L}\p{N}_]*(?:[?!](?![=~]))?/uy,
  blocks: 'end',
  endsWithLine: true,
  member: words('. ::'),
  join: words('+ <<'),
  grows: words('<< concat'),
  bareCalls: true,
  returnsLast: true,
  opens: { later: words('if unless while until for case def class module'), now: words('begin do') },
  functions: words('def'),
  types: words('class module'),
  modifiers: words('private protected public'),
  imports: words('-'),
};

/** Forms of settings that Ruby's libraries have of their own. */
const forms: Forms = {
  // `host:port:database/namespace`, or a URL.
  resque: (shape) => {
    const value = asValue(shape);
    const [, server, db] =
      /^([^:/]+(?::\d+)?)(?::(\d+))?(?:\/.*)?$/s.exec(value.kind === 'text' ? value.text : '') ?? [];
    if (value.kind !== 'text' || server === undefined) return [{ setting: 'URL', value }];
    return [{ setting: 'URL', value: { ...value, text: `redis://${server}${db === undefined ? '' : `/${db}`}` } }];
  },
};

export const ruby: Language = {
  grammar,
  readers: { 'ENV.fetch': { key: 0, otherwise: 1 } },
  environment: /^ENV$/,
  passing: /^(?:Integer|String|Float|Array)$/,
  imported: (part) => ({ from: '', name: part }),
  forms,
  isSettings: () => true,
  setting: variableOf,
  known,
};

const variable = /^[A-Z][A-Z0-9]*(?:_[A-Z0-9]+)+$/;

/** A variable by way of a class: `ENVied.REDIS_URL`, `EnvConfig.REDIS_URL`, `ApplicationConfig["REDIS_URL"]`. */
function variableOf(node: Node, ask: Ask): Shape | null {
  if ((node.kind !== 'member' && node.kind !== 'item') || !/^[A-Z]\w*[a-z]/.test(pathOf(node.of) ?? '')) return null;
  const name = node.kind === 'member' ? node.name : (textIn(node.key) ?? '');
  // A name that a class declares is its constant.
  if (
    !variable.test(name) ||
    (node.kind === 'member' && !/^\w*E(?:nv|NV)(?:[A-Z_]\w*|ied)?$/.test(pathOf(node.of) ?? ''))
  )
    return null;
  // The `Envfile`, or the declaration of SuperConfig, has what counts where it is not set.
  const declared = ['variable', 'optional']
    .flatMap((each) => ask.project.callsOf(each))
    .find(({ given: [own] }) => textIn(own?.value) === name);
  const otherwise = (declared?.given.find(({ key }) => key === 'default') ?? declared?.given[2])?.value;
  return variableValue(name, placeOf(node), otherwise ? ask.value(otherwise) : none);
}

/** Addresses that are taken apart. */
function known(call: Call, path: string, ask: Ask): Shape | null {
  return /^(?:URI|Addressable\.URI)(?:\.parse)?$/.test(path)
    ? { kind: 'address', of: ask.value(call.given[0]?.value) }
    : null;
}
