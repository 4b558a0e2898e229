import type { QuestionOptions } from '../common/command/consent.ts';
import type { Context, ProgressOptions } from '../common/command/context.ts';
import type { FoundServers, WhichRedis } from '../common/command/printed-command.ts';

/** An option as data: parsing, help, completion and the manual's page all come from it. */
export interface OptionSpec {
  type: 'boolean' | 'string';
  what: string;
  short?: string;
  /** Name of the value in help: `DURATION`. */
  value?: string;
  /** The only values there are. */
  choices?: readonly string[];
  /** What a shell should offer for the value. */
  complete?: 'file' | 'folder';
  default?: string;
  /** It may be given several times. */
  many?: boolean;
  /** An example of a value, for error messages; the default or first choice where there is one. */
  example?: string;
  /** It chooses the Redis instead of a target, so a printed command that has it gets none. */
  choosesRedis?: true;
  /** Of a target: the journal of the run has it, so printed commands don't repeat it. */
  isInJournal?: true;
}

interface ArgumentSpec {
  name: string;
  what: string;
  many?: boolean;
  required?: boolean;
  /** Its words may begin with one dash, as the rule `-@all` does. */
  hasDashes?: true;
  /** It may be a sentence that begins with a dash, as a reply of Redis does. */
  isText?: true;
  /** Of a target: it narrows what the command does to the agent, and is no Redis to connect to. */
  isFilter?: true;
  /** Of a target: the command gets it as its own `--target`. */
  isOption?: true;
  /** What a shell should offer where `choices` names nothing. */
  complete?: 'file';
  /** Values that a shell should offer. */
  choices?: readonly string[] | ((commands: readonly Command[]) => Promise<readonly string[]>);
}

interface Example {
  command: string;
  what: string;
}

export type Options = Record<string, OptionSpec>;
type Values<O extends Options> = {
  [K in keyof O]: O[K] extends { type: 'boolean' }
    ? boolean
    : O[K] extends { many: true }
      ? string[]
      : O[K] extends { default: string }
        ? string
        : string | undefined;
};

/** What the command line said, checked. */
export interface Call<O extends Options = Options> {
  arguments: string[];
  /** How many of the arguments came before `--`, if there is one. */
  dashesAt?: number;
  options: Values<O>;
}

/** The world as a command may see it. Commands return text; only the entry writes it. */
export interface World extends Context {
  /** What is piped into the program; null at a terminal. Absent where another program runs the command. */
  stdin?(): AsyncIterable<Buffer> | null;
  stdout: Terminal;
  stderr: Terminal;
  /** Shows on a terminal that something is going on. */
  progress(text: () => string, options?: ProgressOptions): Disposable;
  /** Writes to stdout now: for commands that keep running and report what happens. */
  print(text: string): void;
  /** Writes to stderr now, also if a program reads the result: what somebody should know before the command goes on. */
  note(text: string): void;
  /**
   * Asks for yes or no; null if there is no terminal. After Ctrl-C the person reads what was `changed` before; without
   * it, that nothing was.
   */
  ask(question: string, options?: QuestionOptions): Promise<boolean | null>;
  /** Asks for a number from 1 to `count`; null if there is no terminal. */
  choose?(question: string, count: number): Promise<number | null>;
  /** Asks for a secret, and shows nothing of it; null if there is no terminal. */
  askSecret(question: string): Promise<string | null>;
  /** Until it is disposed of, Ctrl-C and other requests to end go to `handler` alone, and `signal` doesn't abort. */
  catchInterrupts?(handler: (signal: string) => void): Disposable;
  /** From now on, the command goes on if its terminal closes. */
  outliveTerminal?(): void;
  /** Writes the output of another program now, as it is. */
  passOn?(stream: 'stdout' | 'stderr', text: string): void;
  /** The Redis of this call, for commands in files. What is printed or returned gets it anyway. */
  redis?(): WhichRedis;
  /** Names the Redis of this call where the command line doesn't: a journal has it, without a password. */
  aboutTarget?(target: string | null): void;
  /** The servers that this call has found by itself. */
  aboutFound?(found: FoundServers): void;
  /** The Redis that `--env` has led to, by its name in a report. */
  aboutEnvironment?(target: string): void;
  /** The Redis that `-n` has led to, by its name in a report. */
  aboutDatabase?(target: string, database: number): void;
  /** Every command, for help and completion. */
  commands(): Promise<readonly Command[]>;
}

/** What a stream can show. */
export interface Terminal {
  isTerminal: boolean;
  colour: boolean;
  unicode: boolean;
  width: number;
}

/**
 * 0: healthy. 1: a problem was found. After another program was run: its exit code. Failures are thrown as
 * RediscueError; one that has results to show all the same is an outcome with its status.
 */
export interface Outcome {
  status: number;
  stdout: string;
  /** Notes for the person, such as where a report was written. */
  stderr?: string;
  /** The command worked, but not everything is fine, so `--quiet` prints its output too. */
  hasWarning?: boolean;
}

export interface Command<O extends Options = Options> {
  /** One word, or that of another command or group and one more: `backup create`. */
  name: string;
  /** One line for lists. */
  what: string;
  /** Paragraphs for its own help. */
  details: readonly string[];
  arguments: readonly ArgumentSpec[];
  options: O;
  examples: readonly [Example, ...Example[]];
  /** Its help begins with this many of the examples. */
  everydayUses?: number;
  /** It only groups commands whose names begin with its own, and does nothing itself. */
  isGroup?: true;
  /** It reads nothing of a project, so it has no `--project`. */
  hasNoProject?: true;
  /** Its stdout is a file, or what others wrote: whatever looks like a command there stays as it is. */
  printsData?: true;
  /**
   * What it starts it takes back itself when it is interrupted, and says so: by an outcome, or an error with exit
   * status 130.
   */
  tidiesUp?: true;
  /** It may run until it is stopped, so a closed terminal stops it even after consent. */
  endsWithTerminal?: true;
  /**
   * It runs another program, which gets the signals, and everything from its name on, or after `--`.
   * `with-its-options`: everything from the first word on that is none of our options.
   */
  runsProgram?: true | 'with-its-options';
  run(call: Call<O>, world: World): Promise<Outcome>;
}

/** Types a command file. */
export function defineCommand<const O extends Options>(command: Command<O>): Command<O> {
  return command;
}

/** Options that every command has. */
export const commonOptions = {
  help: { type: 'boolean', short: 'h', what: 'Show help for this command.' },
  quiet: { type: 'boolean', short: 'q', what: 'Print nothing if everything is fine.' },
  'no-color': { type: 'boolean', what: 'Print no colours. Setting NO_COLOR does the same.' },
} as const satisfies Options;

/** For commands that don't define `--project` themselves. */
const project = {
  type: 'string',
  value: 'DIR',
  complete: 'folder',
  what: 'Run in this project folder. Relative paths start there.',
} as const satisfies OptionSpec;

/** The position of the argument that `--target` stands for; -1 if there is none, or the command has its own option. */
export const targetArgumentOf = (command: Command): number =>
  command.options.target === undefined
    ? command.arguments.findIndex(({ name }) => name === 'TARGET' || name === 'SOURCE')
    : -1;

/** All options of a command. Its own definition of a common option wins. */
export function optionsOf(command: Command): Options {
  const { options, isGroup, hasNoProject } = command;
  const argument = command.arguments[targetArgumentOf(command)];
  const what = `The same as the argument ${argument?.name}.`;
  return {
    ...options,
    ...(argument && { target: { type: 'string', value: 'TARGET', many: true, what } }),
    ...(!isGroup && !hasNoProject && { project }),
    ...commonOptions,
    ...options,
  };
}
