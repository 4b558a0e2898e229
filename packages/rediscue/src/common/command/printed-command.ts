import { commandShapes } from '../generated/command-shapes.ts';
import { pastable, quoted } from '../text/quoted.ts';
import type { CommandShape } from './command-shape.ts';

/** Servers that a call has found by itself, and what a command needs to get into them too. */
export interface FoundServers {
  /** A URL has no password, so commands name the redis.conf that has it. */
  confs: readonly { url: string; conf: string }[];
  withSudo: boolean;
}

/** Which Redis a call is about, and how its person calls us. Every command that we offer is built from it. */
export interface WhichRedis {
  /** As it was typed, but without a password. Null: the project's own. */
  target: string | null;
  /** Only the set-up in use has led to `target`. Commands that only read find it by themselves. */
  isInUse?: true;
  /** The environment that has led to `target`. A command with `--env` gets this instead. */
  env?: string | null;
  /** With the project's own Redis, `-n` has led to `target`. Commands that only read get this instead. */
  database?: number;
  found?: FoundServers;
  /** Of Kubernetes. */
  context: string | null;
  namespace: string | null;
  /** As it was typed. Null: the current folder. */
  project: string | null;
  program: 'rediscue' | 'npx rediscue';
}

export const projectsRedis: WhichRedis = {
  target: null,
  context: null,
  namespace: null,
  project: null,
  program: 'rediscue',
};

/** They only read, so they take their server as redis-cli does. The others answer with the command that has a URL. */
export const takesRedisCliOptions = (name: string): boolean => ['diagnose', 'top', 'status', 'keys'].includes(name);

/** A character of a shell's word, or a part of it in quotes. Only one choice fits, or a mismatch would take long. */
const part = String.raw`(?:\$'(?:\\.|[^'\\])*'|'[^']*'|"(?:\\.|[^"\\])*"|\\.|(?!\$')[^\s\x1b'"\\|&;<>])`;
const word = `${part}+`;
/** Our own words end where the shell's begin, or those of another program. */
const ownWords = new RegExp(`^rediscue((?: (?!--(?: |$)|#|\\d>)${word})+)((?: |;).*)?$`);
/** These are about the project's files, a hosted service, or whatever the app connects to. */
const aboutOthers = /^rediscue (?:run fix(?: |$)|run .*--set '?cloud=|diagnose(?: .*)? -- )/;
/** Somebody has forwarded this port, or it is no pod's. */
const onThisMachine = /^'?(?:\w+:\/\/(?:[^/]*@)?)?(?:127\.0\.0\.1|localhost)\b/;

/**
 * A command line that means `redis`. What the line says itself stays: so this can be repeated. A command that can't
 * reach that Redis becomes an `echo` which says so: zsh would run a pasted comment.
 */
export function commandFor(line: string, redis: WhichRedis): string {
  const [, own, rest = ''] = ownWords.exec(line) ?? [];
  const words: string[] = own?.match(new RegExp(word, 'g')) ?? [];
  const name = [words.slice(0, 2).join(' '), words[0] ?? ''].find((each) => Object.hasOwn(commandShapes, each));
  const shape = name === undefined ? undefined : commandShapes[name];
  if (name === undefined || shape === undefined) return line.replace(/^rediscue(?= [a-zA-Z[-])/, redis.program);
  const given = words.slice(name.split(' ').length).map((each) => confFor(each, redis) ?? each);
  const has = (option: string) => given.some((each) => each === option || each.startsWith(`${option}=`));
  const added: string[] = [];
  const findsIt = redis.isInUse === true && takesRedisCliOptions(name);
  const isChosen = findsIt || shape.choosers?.some(has) || aboutOthers.test(line);
  const env = shape.valued?.includes('--env') ? redis.env : null;
  // A log goes with an environment, but a container or a process has its own.
  const hasOwn = has('--env') || shape.choosers?.some((each) => each !== '--log' && has(each));
  if (env && !hasOwn && !aboutOthers.test(line) && targetIn(given, shape) === null) added.push('--env', quoted(env));
  if (shape.target !== undefined && !isChosen) {
    const named = targetIn(given, shape);
    // `diagnose` has no use for a name with a hidden password: it checks all targets of the project anyway.
    const target = redis.target === null || (name === 'diagnose' && redis.target.includes('***')) ? null : redis.target;
    if (redis.database !== undefined && takesRedisCliOptions(name)) {
      if (named === null && !has('-n')) added.push('-n', String(redis.database));
    } else if (named === null && target !== null && !env) added.push(...targetWords(quoted(target), given, shape));
    if (redis.context !== null && !has('--context') && !onThisMachine.test(named ?? target ?? '')) {
      if (!shape.context) return `echo "'${name}' has no --context, so it can't reach this Redis"`;
      added.push('--context', quoted(redis.context));
      if (redis.namespace !== null && !has('--namespace')) added.push('--namespace', quoted(redis.namespace));
    }
  }
  if (redis.project !== null && shape.project && !has('--project')) added.push('--project', pastable(redis.project));
  return [redis.program, name, ...(shape.runsProgram ? [...added, ...given] : [...given, ...added])].join(' ') + rest;
}

const withoutDatabase0 = (url: string): string => url.replace(/\/0$/, '');

function confFor(typed: string, { found }: WhichRedis): string | undefined {
  const own = found?.confs.find(({ url }) => quoted(withoutDatabase0(url)) === withoutDatabase0(typed));
  return own && pastable(own.conf);
}

/** Commands that connect need sudo again. Those about a project's files don't. */
function sudoFor(line: string, { found }: WhichRedis): string {
  const [, first = '', second = ''] = line.split(' ');
  const shape = [`${first} ${second}`, first].find((each) => Object.hasOwn(commandShapes, each));
  const connects = shape !== undefined && commandShapes[shape]?.target !== undefined && !aboutOthers.test(line);
  return found?.withSudo && connects ? 'sudo ' : '';
}

const argumentsIn = (given: readonly string[], { valued = [] }: CommandShape): string[] =>
  given.filter((each, at) => !each.startsWith('-') && ![...valued, '-n'].includes(given[at - 1] ?? ''));

function targetIn(given: readonly string[], shape: CommandShape): string | null {
  const option = typeof shape.target === 'string' && shape.target !== 'run' ? shape.target : '--target';
  const at = given.findIndex((each) => each === option || each.startsWith(`${option}=`));
  if (at !== -1) return given[at]?.slice(option.length + 1) || (given[at + 1] ?? '');
  return typeof shape.target === 'number' ? (argumentsIn(given, shape)[shape.target] ?? null) : null;
}

function targetWords(target: string, given: readonly string[], shape: CommandShape): string[] {
  if (typeof shape.target === 'string') return shape.target === 'run' ? [] : [shape.target, target];
  return argumentsIn(given, shape).length === shape.target ? [target] : ['--target', target];
}

const colour = String.raw`(?:\x1b\[[\d;]+m)*`;
/** A command to paste begins a line, or follows a colon, a label or `cd`. */
const start = `(?<=(^${colour} *|: +|^ *[A-Z][A-Za-z ]* {2})${colour}(cd ${word} && )?(sudo )?)`;
/** It ends its line. */
const end = `(?=${colour}$)`;
const offered = new RegExp(`(?=rediscue )${start}rediscue(?: (?:${part}|[|&;<>])+)+${end}`, 'gm');
/** In a sentence, a command is mostly a name. Only this form asks to run it as it stands. */
const inSentence = /(?<=\b[Rr]un `)rediscue [^`\n]+(?=`(?:[.,]|$))/gm;
/** The `echo` in place of a command needs neither its folder nor root. */
const beforeEcho = new RegExp(`(?:cd ${word} && (?:sudo )?|sudo )(?=echo "')`, 'g');

/** A text whose commands mean `redis`. Sentences about a command, and rows of tables, stay as they are. */
export function textFor(text: string, redis: WhichRedis): string {
  if (!text.includes('rediscue ')) return text;
  return text
    .replace(offered, (line: string, before: string, cd: string | undefined, hasSudo: string | undefined) => {
      const stop = before.startsWith(':') && /\w\.$/.test(line) ? '.' : '';
      const command = line.slice(0, line.length - stop.length);
      if (/\w[.,]( |$)/.test(command.replace(/'[^']*'/g, ''))) return line;
      const sudo = hasSudo ? '' : sudoFor(command, redis);
      return sudo + commandFor(command, cd === undefined ? redis : { ...redis, project: null }) + stop;
    })
    .replace(beforeEcho, '')
    .replace(inSentence, (line) => sudoFor(line, redis) + commandFor(line, { ...redis, program: 'rediscue' }));
}

/** A line of advice, as its words and the command that ends it. */
export function splitAdvice(line: string): { words: string; command: string | null } {
  const [, words = line, command = null] = /^(.*?: |)((?:sudo|rediscue|redis-cli|docker|du) .*[^.])$/.exec(line) ?? [];
  return { words: words.trimEnd(), command };
}

/** Fields with our own advice. All others may hold what users wrote: keys, values, log lines. */
const adviceFields = new Set([
  'advice',
  'commands',
  'hint',
  'lead',
  'next',
  'nextCommand',
  'notes',
  'sentence',
  'verify',
  'why',
]);

/** A document whose commands mean `redis`. Programs read it, so they begin with `rediscue`. */
export function documentFor<Document>(document: Document, redis: WhichRedis): Document {
  const plain: WhichRedis = { ...redis, program: 'rediscue' };
  const visit = (value: unknown, field: string): unknown => {
    if (typeof value === 'string') return adviceFields.has(field) ? textFor(value, plain) : value;
    if (typeof value !== 'object' || value === null || field === 'evidence') return value;
    if (Array.isArray(value)) return value.map((each) => visit(each, field));
    if (Object.getPrototypeOf(value) !== Object.prototype) return value;
    // Outside of `next`, a `command` may be one that a client sent.
    const fieldOf = (name: string): string => (field === 'next' && name === 'command' ? 'nextCommand' : name);
    return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, visit(each, fieldOf(name))]));
  };
  return visit(document, '') as Document;
}

/** The same for the Redis of the set-up in use. `target` is null if a change would choose it too. */
export const documentInUse = <Document>(document: Document, target: string | null | undefined): Document =>
  target ? documentFor(document, { ...projectsRedis, target, isInUse: true }) : document;
