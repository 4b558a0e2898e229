import { createDecipheriv } from 'node:crypto';
import { StringDecoder } from 'node:string_decoder';
import type { Source } from '../collector.ts';
import type { HookEvent } from '../events.ts';
import { eventReader } from '../hook-socket.ts';

/** See `events.ts`. */
const marker = Buffer.from('\x1erediscue ');
const maxRecordBytes = 4096;

/**
 * Takes the records of hooks out of a stream, also from the middle of a line of the app. No part of one is passed on as
 * output, not even of a damaged one.
 */
export class RecordFilter {
  readonly #onRecord: (reporter: string, bytes: Buffer) => void;
  readonly #onOutput: (bytes: Buffer) => void;
  #rest = Buffer.alloc(0);

  constructor(onRecord: (reporter: string, bytes: Buffer) => void, onOutput: (bytes: Buffer) => void) {
    this.#onRecord = onRecord;
    this.#onOutput = onOutput;
  }

  add(bytes: Buffer): void {
    let rest = Buffer.concat([this.#rest, bytes]);
    for (;;) {
      const start = rest.indexOf(marker);
      const length = start === -1 ? rest.length - begunMarker(rest) : start;
      if (length > 0) this.#onOutput(rest.subarray(0, length));
      rest = rest.subarray(length);
      const end = start === -1 ? -1 : rest.indexOf('\n');
      if (end === -1) break;
      const [, reporter, hex] = /^([\w.]+) ([\da-f]+)\r?$/.exec(rest.toString('latin1', marker.length, end)) ?? [];
      if (reporter !== undefined && hex !== undefined) this.#onRecord(reporter, Buffer.from(hex, 'hex'));
      rest = rest.subarray(end + 1);
    }
    // The `!` keeps the end of a record that is too long from passing for one.
    this.#rest = rest.length > maxRecordBytes ? Buffer.concat([marker, Buffer.from('!')]) : rest;
  }
}

/** How many bytes at the end may be the start of a marker. */
function begunMarker(bytes: Buffer): number {
  const tail = bytes.subarray(-marker.length);
  const begun = tail.subarray(Math.max(0, tail.lastIndexOf(marker[0] as number)));
  return marker.subarray(0, begun.length).equals(begun) ? begun.length : 0;
}

const nonceBytes = 12;

/** See `events.ts`. */
export function decryptRecord(record: Buffer, key: Buffer): Buffer {
  // OpenSSL takes the number of the first block, in 4 bytes, before the nonce.
  const start = Buffer.alloc(4 + nonceBytes);
  record.copy(start, 4, 0, nonceBytes);
  return createDecipheriv('chacha20', key, start).update(record.subarray(nonceBytes));
}

const maxReporters = 500;

/** Gives each process or thread of the container the source that it would have with a socket of its own. */
export class Reporters {
  readonly #openSource: () => Source;
  readonly #translate: (event: HookEvent) => HookEvent;
  readonly #all = new Map<string, { add(bytes: Buffer): void; close(): void }>();

  constructor(openSource: () => Source, translate: (event: HookEvent) => HookEvent) {
    this.#openSource = openSource;
    this.#translate = translate;
  }

  add(name: string, bytes: Buffer): void {
    const reporter = this.#all.get(name) ?? this.#open();
    // No exit of a process is seen, so the one that has been silent for longest makes room.
    this.#all.delete(name);
    this.#all.set(name, reporter);
    const [[oldestName, oldest] = []] = this.#all;
    if (this.#all.size > maxReporters && this.#all.delete(oldestName ?? '')) oldest?.close();
    reporter.add(bytes);
  }

  close(): void {
    for (const reporter of this.#all.values()) reporter.close();
    this.#all.clear();
  }

  #open() {
    let source: Source | null = null;
    const decoder = new StringDecoder('utf8');
    const read = eventReader((event) => {
      // After `exec`, another program has the same process ID.
      if (event.event === 'hello') {
        source?.close();
        source = this.#openSource();
      }
      source?.send(this.#translate(event));
    });
    return { add: (bytes: Buffer) => read(decoder.write(bytes)), close: () => source?.close() };
  }
}
