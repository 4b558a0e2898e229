import { resolve } from 'node:path';
import {
  documentFor,
  type FoundServers,
  projectsRedis,
  textFor,
  type WhichRedis,
} from '../common/command/printed-command.ts';
import { isRediscueError, type RediscueError } from '../common/errors/errors.ts';
import { launcherToType } from '../common/os/launcher.ts';
import { mayHavePassword, withoutPassword } from '../common/secrets/without-password.ts';
import { quoted } from '../common/text/quoted.ts';
import type { Call, Command, Outcome, Terminal, World } from './command.ts';
import { escapeControls, hasControls } from './control-characters.ts';
import { shapeOf } from './shape.ts';
import { withOwnSudo, withSudoCall } from './sudo.ts';
import { withLauncher } from './with-launcher.ts';

const passwordNote = "Set REDIS_PASSWORD first: commands are printed without the URL's password.";

const hasPassword = (environment: World['environment']): boolean =>
  Boolean(environment.REDIS_PASSWORD || environment.REDISCLI_AUTH);

/** The Redis of a call, and whether its commands need a password that the environment doesn't have. */
interface Named {
  redis: WhichRedis;
  lacksPassword: boolean;
}

/**
 * Everything that a call prints goes through here, so that each command in it means the Redis of that call,
 * and no name controls the terminal.
 */
export class Printer {
  #named: Named;
  /** What stdout has. `data`: files, logs, and formats whose commands were complete before they were written. */
  #format: 'text' | 'json' | 'data';
  /** The paths of this call that have control characters. */
  #oddPaths: string[] = [];
  readonly #world: World;
  readonly #argv: readonly string[];

  constructor(world: World, isJson: boolean, argv: readonly string[] = []) {
    const { npm_lifecycle_event: event, npm_lifecycle_script: script = '' } = world.environment;
    // Someone who types `npx rediscue` has no `rediscue` on the PATH.
    const program = event === 'npx' && /^\W?rediscue\b/.test(script) && !isJson ? 'npx rediscue' : 'rediscue';
    this.#named = { redis: { ...projectsRedis, program }, lacksPassword: false };
    this.#format = isJson ? 'json' : 'text';
    this.#world = world;
    this.#argv = argv;
  }

  /** Takes the Redis from what was typed, and returns the world for that command. */
  async begin(command: Command, call: Call, world: World): Promise<World> {
    const text = (name: string) => (typeof call.options[name] === 'string' ? call.options[name] : null);
    const project = text('project');
    this.#oddPaths = oddPathsOf(command, call, world.folder);
    const isOtherFormat = this.#format === 'text' && (text('format') ?? 'text') !== 'text' && text('output') === null;
    if (command.printsData || isOtherFormat) this.#format = 'data';
    this.#named.redis = {
      ...this.#named.redis,
      context: text('context'),
      namespace: text('namespace'),
      project: project === null || resolve(world.folder, project) === resolve(world.folder) ? null : project,
    };
    const typed = await typedTarget(command, call, resolve(world.folder, project ?? '.'));
    if (typed !== null) this.#named = await withTarget(this.#named.redis, typed, world.environment);
    const { choose } = world;
    return {
      ...world,
      aboutTarget: (target) => {
        this.#named.redis.target ??= target;
      },
      aboutFound: (found) => this.found(found),
      aboutEnvironment: (name) => {
        const { redis } = this.#named;
        if (redis.target !== null) return;
        const env = text('env');
        // Every command means development, unless it is given another Redis.
        const target = /^(?:dev|development|local)$/.test(env ?? '') ? null : withoutPassword(name);
        const lacksPassword = target !== null && target !== name && !hasPassword(world.environment);
        this.#named = { redis: { ...redis, target, env }, lacksPassword };
      },
      aboutDatabase: (name, database) => {
        const { redis } = this.#named;
        const target = withoutPassword(name);
        const lacksPassword = target !== name && !hasPassword(world.environment);
        this.#named = { redis: { ...redis, target, ...(redis.target === null && { database }) }, lacksPassword };
      },
      redis: () => this.#named.redis,
      print: (printed) => world.print(this.#escapeStdout(this.#stdout(printed))),
      note: (note) => world.note(this.#stderr(note)),
      ask: (question, options) => world.ask(this.#stderr(question), options),
      progress: (line, options) => world.progress(() => this.#escape(line(), world.stderr), options),
      ...(choose && { choose: (question, count) => choose(this.#escape(question, world.stderr), count) }),
    };
  }

  /** The servers that this call has found by itself. */
  found(found: FoundServers): void {
    this.#named.redis.found = found;
  }

  /** Call it before the failure is printed. */
  fail(failure: RediscueError): void {
    this.#named = afterFailure(this.#named, failure);
    if (this.#format === 'data') this.#format = 'json';
  }

  end({ status, stdout, stderr = '' }: Outcome): Outcome & { stderr: string } {
    return { status, stdout: this.#escapeStdout(this.#stdout(stdout)), stderr: this.#stderr(stderr) };
  }

  #stderr(text: string): string {
    return this.#escape(this.#text(text, this.#world.stderr), this.#world.stderr);
  }

  /** The log of a CI job, or a pager, also ends on a terminal. */
  #escape(text: string, { isTerminal }: Terminal): string {
    return isTerminal || this.#oddPaths.length > 0 ? escapeControls(text, this.#oddPaths) : text;
  }

  /** Programs get data unchanged. JSON has its own escapes, so each line break in it is ours. */
  #escapeStdout(text: string): string {
    const { stdout } = this.#world;
    if (this.#format !== 'text' && !stdout.isTerminal) return text;
    return this.#format === 'json' ? escapeControls(text, []) : this.#escape(text, stdout);
  }

  /** Programs get the same output however we were started. */
  #text(text: string, { isTerminal }: Terminal): string {
    const { redis, lacksPassword } = this.#named;
    const named: Named = { redis: isTerminal ? redis : { ...redis, program: 'rediscue' }, lacksPassword };
    const { environment } = this.#world;
    const complete = withNote(withSudoCall(text, this.#argv), named);
    const launcher = launcherToType(environment.PATH);
    // sudo finds a program that is named by its path.
    return launcher === null
      ? withOwnSudo(complete, environment)
      : withLauncher(withOwnSudo(complete, environment, []), launcher);
  }

  #stdout(text: string): string {
    if (this.#format === 'data' || !/rediscue |sudo\./.test(text)) return text;
    // With its JSON in a file, a report is shown as text.
    if (this.#format === 'text' || !/^[[{]\s*["{]/.test(text)) return this.#text(text, this.#world.stdout);
    // One indented document, or one in each line.
    const isIndented = /^[[{]\n/.test(text);
    return text.replace(isIndented ? /^.*[\]}]/s : /^\{.*\}$/gm, (json) => {
      try {
        return JSON.stringify(documentFor(JSON.parse(json), this.#named.redis), null, isIndented ? 2 : 0);
      } catch {
        return json;
      }
    });
  }
}

/** Any value that was typed may be a path, except a pasted error with its ordinary line breaks. */
function oddPathsOf(command: Command, call: Call, folder: string): string[] {
  const takesText = command.arguments.some(({ isText }) => isText);
  const typed = [...Object.values(call.options).flat(), ...(takesText ? [] : call.arguments)];
  return [folder, ...typed].filter((value) => typeof value === 'string').filter(hasControls);
}

/** The one Redis that a call names. Of several, a report names the right one in each of its commands. */
async function typedTarget(command: Command, call: Call, project: string): Promise<string | null> {
  const { target } = shapeOf(command);
  if (typeof target !== 'number') {
    const typed = target === undefined ? null : call.options[target === 'run' ? 'target' : target.slice(2)];
    return typeof typed === 'string' ? typed : null;
  }
  const [typed, ...more] = call.arguments.slice(target, command.arguments[target]?.many ? call.dashesAt : undefined);
  if (typed === undefined || more.length > 0) return null;
  // These also take what is no Redis: a file, a backup, or the text of an error.
  const mayBeOther = command.arguments[target]?.name === 'SOURCE' || command.name === 'diagnose';
  if (!mayBeOther || /^\S*(:\/\/\S+|:\d+(\/\d+|,\S+)?|\.sock|\.conf)$/.test(typed)) return typed;
  return (await (await import('./named-target.ts')).hasTargetNamed(typed, [], project)) ? typed : null;
}

/** `redis` with a target that somebody typed. */
async function withTarget(redis: WhichRedis, typed: string, environment: World['environment']): Promise<Named> {
  const { clean } = await import('../common/text/layout.ts');
  if (typed.includes('***') || !mayHavePassword(typed))
    return { redis: { ...redis, target: clean(typed) }, lacksPassword: false };
  const { parseTarget } = await import('../redis/target/index.ts');
  try {
    const { fact, credentials } = parseTarget(typed, { kind: 'argument', name: null, place: null });
    const lacksPassword = credentials.password !== null && !hasPassword(environment);
    return { redis: { ...redis, target: clean(withoutPassword(fact.name)) }, lacksPassword };
  } catch {
    // The command says what is wrong with it.
    return { redis, lacksPassword: false };
  }
}

/** A hint must not repeat what its error is about. */
function afterFailure({ redis, lacksPassword }: Named, { code }: Pick<RediscueError, 'code'>): Named {
  if (code === 'diagnose/no-project') return { redis: { ...redis, project: null }, lacksPassword };
  if (!/^(cli|config|diagnose|target)\//.test(code)) return { redis, lacksPassword };
  return { redis: { ...redis, target: null }, lacksPassword: false };
}

/** A text whose commands mean that Redis, and that says where their password goes. */
function withNote(text: string, { redis, lacksPassword }: Named): string {
  const complete = textFor(text, redis);
  if (!lacksPassword || /Set REDIS(_PASSWORD|CLI_AUTH)/.test(text)) return complete;
  // `undo` and `run resume` connect too, though their journal names the Redis.
  const connects = textFor(text, { ...redis, target: null }) !== complete || /rediscue (undo|run resume) /.test(text);
  const name = ` ${quoted(redis.target ?? '')}`;
  const isNamed = text.split('\n').some((line) => /rediscue [a-z].*/.exec(line)?.[0].includes(name));
  if (!connects && !isNamed) return complete;
  return complete.endsWith('\n') ? `${complete}${passwordNote}\n` : `${complete}\n${passwordNote}`;
}

/** For calls of the agent and of assistants: the result of `work`, or its error, with commands for that target. */
export async function aboutNamed<Result>(
  target: string | undefined,
  environment: World['environment'],
  work: () => Promise<Result>,
): Promise<Result> {
  if (target === undefined) return work();
  const named = await withTarget(projectsRedis, target, environment);
  try {
    return documentFor(await work(), named.redis);
  } catch (error) {
    if (!isRediscueError(error) || error.hint === null) throw error;
    throw Object.assign(error, { hint: withNote(error.hint, afterFailure(named, error)) });
  }
}
