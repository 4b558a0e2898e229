import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { readLine } from '../../diagnose/sources/probes/host/log/line.ts';
import type { LogEntry, StackEvent } from '../contract.ts';
import type { Layout } from '../layout.ts';
import type { Stack } from '../stack.ts';
import { LogFile, type LogStart, type ParsedLine } from './log-file.ts';

const everyMs = 100;
const levels: Readonly<Record<string, LogEntry['level']>> = { '#': 'warning', '-': 'verbose', '.': 'debug' };

/** The supervisor's log has the events of the stack. */
const supervisor = 'supervisor';

/** The names of all logs. */
export const logNames = ({ nodes, sentinels, proxy }: Stack): string[] => [
  ...[...nodes, ...sentinels, ...(proxy === undefined ? [] : [proxy])].map(({ name }) => name),
  supervisor,
];

/** The logs with these names, each from its beginning point on. */
export async function openLogs(files: Layout, names: readonly string[], beginning: LogStart): Promise<LogFile[]> {
  const logs = names.flatMap((name) =>
    name === supervisor
      ? [new LogFile(name, files.journal, readEvents), new LogFile(name, files.supervisorLog, readServerLines)]
      : [new LogFile(name, files.member({ name }).log, readServerLines)],
  );
  await Promise.all(logs.map((log) => log.begin(beginning)));
  return logs;
}

/** New lines of all logs, in the order of their times. */
export async function* readLogs(logs: readonly LogFile[]): AsyncGenerator<LogEntry> {
  const streams = logs.map((log) => log.read());
  const heads = await Promise.all(streams.map((stream) => stream.next()));
  for (;;) {
    let first: { index: number; entry: LogEntry } | null = null;
    for (const [index, { done, value }] of heads.entries())
      if (!done && (first === null || value.at < first.entry.at)) first = { index, entry: value };
    if (first === null) return;
    yield first.entry;
    heads[first.index] = await (streams[first.index] as (typeof streams)[number]).next();
  }
}

/** Lines as they are written, until the signal is aborted or the stack is deleted. */
export async function* followLogs(
  files: Layout,
  logs: readonly LogFile[],
  signal: AbortSignal,
): AsyncGenerator<LogEntry> {
  while (!signal.aborted && existsSync(files.stack)) {
    yield* readLogs(logs);
    await sleep(everyMs);
  }
}

function readServerLines(lines: readonly string[]): ParsedLine[] {
  // Servers write the machine's time. They were started without our environment, which may name another zone.
  const { TZ: zone } = process.env;
  delete process.env.TZ;
  try {
    return lines.map((line) => {
      const { at, level, text } = readLine(line);
      return { at: at === null ? null : Date.parse(at), level: levels[level ?? ''] ?? 'notice', text };
    });
  } finally {
    if (zone !== undefined) process.env.TZ = zone;
  }
}

const readEvents = (lines: readonly string[]): ParsedLine[] =>
  lines.flatMap((line) => {
    try {
      const { at, text }: StackEvent = JSON.parse(line);
      return [{ at: Date.parse(at), level: 'notice', text }];
    } catch {
      // A full disk may cut a line.
      return [];
    }
  });
