/** Stands for the value that the real server behind the front has for this field of INFO. */
export const live = null;

/** The fields of one section of INFO, or `live` for the whole section of the real server. */
type Section = Readonly<Record<string, string | number | null>> | null;

/** What the published values of a service are filled in from. */
export interface Situation {
  /** A field of the real server's INFO. */
  field(name: string): string | undefined;
  port: number;
  /** The port of the service's reader endpoint, if it has one. */
  readerPort: number;
  /** The command came in at the reader endpoint. */
  isReader: boolean;
}

/** A reply: text is sent as a bulk string. */
export type Value = string | number | readonly Value[];

/** A managed service, as far as its maker and its users have published how it answers. */
export interface Imitation {
  title: string;
  /** In Markdown, for the manual. */
  sources: { info: string; commands: string; errors: string };
  /** What no source gives, and is therefore a guess. */
  guessed: string;
  /** Commands, and `command|subcommand`, that it doesn't have. */
  missing: readonly string[];
  /** The error for one of those. `name` is the command, with its subcommand if only that is missing. */
  refusal(name: readonly string[], args: readonly string[]): string;
  /** Without it, INFO is the real server's. */
  info?(situation: Situation): Readonly<Record<string, Section>>;
  /** INFO takes one section at most, as before Redis 7. */
  hasOneInfoArgument?: boolean;
  /** The only settings that CONFIG knows. */
  settings?: readonly string[];
  /** Replies by `command` or `command|subcommand`, where the real server's would differ. */
  replies?(situation: Situation): Readonly<Record<string, Value>>;
  /** Lines of redis.conf for the real server. */
  config?: Readonly<Record<string, string>>;
  /** One shard of a cluster with all slots, and a reader endpoint. */
  isCluster?: boolean;
}

/** Words of a list that is written as text. */
export const words = (text: string): string[] => text.trim().split(/\s+/);

/** Fields that have the real server's values. */
export const liveFields = (names: string): Record<string, null> =>
  Object.fromEntries(words(names).map((name) => [name, live]));

/** How Redis itself refuses a command that was renamed away. */
export const unknownCommand = ([command, subcommand]: readonly string[], args: readonly string[]): string =>
  subcommand === undefined
    ? `ERR unknown command '${command}', with args beginning with: ${args.map((arg) => `'${arg}' `).join('')}`
    : `ERR unknown subcommand '${subcommand}'. Try ${command?.toUpperCase()} HELP.`;
