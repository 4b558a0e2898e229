import { readFatalConfig } from '../../diagnose/sources/probes/host/log/fatal-config.ts';
import { readLine } from '../../diagnose/sources/probes/host/log/line.ts';
import { entriesOf } from '../../redis/errors/read/entries.ts';
import { isoTime, withoutTime } from '../../redis/errors/read/time.ts';
import { zoneShift } from '../../redis/errors/read/zone.ts';

/** A line as it was written, or an entry of several lines. It may hold secrets. */
export interface RawLine {
  /** In ms since 1970. */
  at: number;
  text: string;
}

interface LogOrigin {
  isServer: boolean;
  /** The time of each line, if the container engine gives it. */
  times?: readonly (string | null)[];
  /** When the last line was written: lines without a time are as old, and it shows in which time zone others are. */
  writtenAt: number;
}

/** The lines of a log with their times, without decoration. */
export function readLines(text: string, { isServer, times, writtenAt }: LogOrigin): RawLine[] {
  const read = isServer ? serverLines(text) : appLines(text);
  const last = read.findLast(({ at }) => at !== null)?.at;
  const shift = times === undefined && last != null ? zoneShift(Date.parse(last), writtenAt) : 0;
  let at: number | null = null;
  return read
    .map((line) => {
      const told = times?.[line.index] ?? line.at;
      if (told !== null) at = Date.parse(told) + shift;
      // A program that keeps writing after its log was emptied leaves a gap of zeros.
      return { at: at ?? writtenAt, text: line.text.replace(/\0+/g, '') };
    })
    .filter(({ text: said }) => isReadable(said));
}

/** Each entry's message, and the last cause of its stack trace. */
const appLines = (text: string): { index: number; at: string | null; text: string }[] =>
  entriesOf(text).map(({ index, time, message, causes }) => ({
    index,
    at: isoTime(time),
    text: [withoutTime(message), ...causes.slice(-1)].join(': '),
  }));

/** Other programs' data is no text, even if it has line breaks. A few unknown characters are only another encoding. */
const isReadable = (text: string): boolean =>
  text !== '' && (text.match(/[\x01-\x08\x0e-\x1a\x7f\ufffd]/g)?.length ?? 0) * 4 < text.length;

/**
 * A server writes its banner and the details of a crash without a time: they belong to the line before. So does it say
 * why it can't start with its configuration.
 */
function serverLines(text: string): { index: number; at: string | null; text: string }[] {
  const lines = text.split(/\r?\n/);
  return lines.flatMap((raw, index) => {
    const { at, text: message } = readLine(raw.replace(/^\0+/, '').slice(0, 2_000));
    if (message.includes('FATAL CONFIG FILE ERROR'))
      return [
        { index, at, text: readFatalConfig(lines.slice(index, index + 9).map((each) => readLine(each).text)).text },
      ];
    return at === null ? [] : [{ index, at, text: message }];
  });
}
