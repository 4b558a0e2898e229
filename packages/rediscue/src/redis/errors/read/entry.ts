/** One entry of a log: a line, and the lines of its stack trace. Its texts may hold secrets. */
export interface Entry {
  /** Its last line, with a collector's time. A stack trace may be written long after the line that it follows. */
  end?: { index: number; time: string | null };
  /** Of its first line, from 0. */
  index: number;
  /** As it is written; `isoTime` reads it. */
  time: string | number | null;
  /** The container or process that a collector names before the line. */
  writer: string | null;
  message: string;
  /** Name of a logger, where a field has it. */
  module: string | null;
  /** The dependency that a field such as `dependency` names. */
  dependency: string | null;
  elapsedMs: number | null;
  /** The exceptions of a stack trace and their causes. */
  causes: string[];
  /** The exception at the root of a chain. Null without a chain. */
  innermost: string | null;
  /** Other lines and fields that belong to the message. */
  details: string[];
  /** Stack frames. They are only searched, never shown. */
  trace: string[];
  /** The blocking command that a line of source in its trace calls. */
  blockingCall?: string | undefined;
  format: 'text' | 'json' | 'server';
  /** It is a later piece of a very long line, and may begin in the middle of a secret. */
  isCut: boolean;
}

export const limits = { causes: 16, details: 40, trace: 200, lineLength: 4000 } as const;

export const newEntry = (index: number, message: string): Entry => ({
  index,
  time: null,
  writer: null,
  message,
  module: null,
  dependency: null,
  elapsedMs: null,
  causes: [],
  innermost: null,
  details: [],
  trace: [],
  format: 'text',
  isCut: false,
});

const frame = new RegExp(
  String.raw`^\s*(?:at \S|File "|from \S{1,300}(?::\d| \(\d)|\.\.\. \d+ (?:more|common)|#\d+ [/{[A-Z]|` +
    String.raw`--- End of |\S{1,300}\.(?:rb:\d+:in |go:\d+(?: \+0x|$))|\(\w+(?: [\d.]+)?\) \S{1,300}:\d+: )`,
);

/** A stack frame of Node.js, Java, .NET, Python, Ruby, PHP, Go, Rust or Elixir. */
export const isFrame = (line: string): boolean => frame.test(line);

/** The line of an exception, or of its cause. */
export const isException = (line: string): boolean =>
  new RegExp(
    String.raw`^\s*(?:Caused by: |---> )|` +
      String.raw`^(?:[\w$]{1,60}\.){0,12}[A-Z][\w$]{0,80}(?:Error|Exception|Timeout|Refused|Exhausted)\b`,
  ).test(line);

/** Keeps the first causes and the last ones: Python has the decisive one at the end, and Java too. */
export function addCause(entry: Entry, line: string): void {
  if (entry.causes.length >= limits.causes) entry.causes.splice(limits.causes / 2, 1);
  entry.causes.push(line.slice(0, limits.lineLength).trim());
}

/** Keeps the first frames and the last ones, since languages differ in which end is the innermost. */
export function addFrame(entry: Entry, line: string): void {
  if (entry.trace.length >= limits.trace) entry.trace.splice(limits.trace / 2, 1);
  entry.trace.push(line.slice(0, 500));
}

/** All that an entry says, without its frames. */
export const fullMessage = ({ message, causes, details }: Entry): string =>
  causes.length + details.length === 0 ? message : [message, ...causes, ...details].join('\n');
