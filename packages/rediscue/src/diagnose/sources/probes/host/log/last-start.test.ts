import { describe, expect, test } from 'vitest';
import { combineLogs } from './combine.ts';
import { endedOf } from './ended.ts';
import { recognise } from './recognise.ts';
import { selectEvents } from './select.ts';

const at = (second: number) => `1:M 20 Nov 2026 10:00:${String(second).padStart(2, '0')}.000`;
const start = (second: number) =>
  `${at(second)} * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n${at(second)} * Redis version=7.2.5, bits=64, ` +
  `commit=0, modified=0, pid=1, just started\n${at(second)} * Running mode=standalone, port=6379.\n`;

describe('a life', () => {
  test('what stands before the last start is history', () => {
    const events = recognise(
      `${start(0)}${at(1)} # Redis 7.2.5 crashed by signal: 11\n${start(2)}${at(3)} * Ready to accept ` +
        'connections tcp\n',
    );
    expect(events.map(({ kind, afterLastStart }) => `${kind} ${afterLastStart}`)).toEqual([
      'started false',
      'crash-signal false',
      'started true',
      'ready true',
    ]);
    expect(endedOf(events)).toBe('ready');
  });
  test('a block on stderr becomes one event without the secret that it repeats', () => {
    const text =
      '\n*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***\nReading the configuration file, at line 2\n>>> ' +
      "'requirepass \"hunter2 hunter3'\nUnbalanced quotes in configuration line\n";
    const events = recognise(text);
    expect(events).toMatchObject([
      {
        kind: 'config-fatal',
        line: 2,
        afterLastStart: true,
        detail: { line: '2', directive: 'requirepass', reason: 'Unbalanced quotes in configuration line' },
      },
    ]);
    expect(JSON.stringify(events)).not.toContain('hunter');
    expect(endedOf(events)).toBe('exited');
  });
  test('a setting of a module that is not loaded keeps a server from starting', () => {
    const aborting =
      '1:M 21 Dec 2026 10:00:00.000 # Module Configuration detected without loadmodule directive or no ApplyConfig ' +
      'call: aborting\n';
    const events = recognise(aborting);
    expect(events).toMatchObject([{ kind: 'config-fatal', detail: { reason: expect.stringContaining('module') } }]);
    expect(endedOf(events)).toBe('exited');
    const valkey = '1:M 21 Dec 2026 10:00:00.000 # Unused Module Configuration: bf.error-rate\n';
    expect(recognise(`${valkey}${aborting}`)).toMatchObject([{ detail: { directive: 'bf.error-rate' } }]);
  });
  test('a directive that Redis 8 does not know is named, and not taken for that of a module', () => {
    const at = '1:M 21 Dec 2026 10:00:00.000 #';
    const log = (...lines: string[]) =>
      recognise(
        `${at} Unresolved Configuration(s) Detected:\n${lines.map((line) => `${at} >>> '${line}'\n`).join('')}` +
          `${at} Module Configuration detected without loadmodule directive or no ApplyConfig call: aborting\n`,
      );
    expect(log('bf.error-rate 1', 'maxmemroy 1gb')).toMatchObject([
      { detail: { directive: 'maxmemroy', reason: expect.stringContaining('no such directive') } },
    ]);
    expect(log('bf.error-rate 1')).toMatchObject([
      { detail: { directive: 'bf.error-rate', reason: expect.stringContaining('module') } },
    ]);
  });
  test('the directive names the event: `dir`, `user`, `sentinel monitor` are faults of their own', () => {
    const block = (line: string, reason: string) =>
      recognise(
        `*** FATAL CONFIG FILE ERROR ***\nReading the configuration file, at line 1\n>>> '${line}'\n${reason}\n`,
      )[0];
    expect(block('dir /data', 'No such file or directory')).toMatchObject({
      kind: 'chdir-failed',
      detail: { path: '/data', errno: 'ENOENT' },
    });
    expect(block('user a on >hunter2', 'Error in user declaration')).toMatchObject({
      kind: 'acl-fatal',
      text: expect.not.stringContaining('hunter2'),
    });
    expect(block('sentinel monitor main redis-0 6379 2', "Can't resolve instance hostname.")).toMatchObject({
      kind: 'sentinel-resolve-failed',
      detail: { host: 'redis-0' },
    });
  });
  test('shut down, ended by itself, and nothing known', () => {
    expect(
      endedOf(
        recognise(
          `${start(0)}${at(1)} * Ready to accept connections\n1:signal-handler (1795237837) Received SIGTERM ` +
            `scheduling shutdown...\n${at(2)} * User requested shutdown...\n${at(2)} # Redis is now ready to exit, ` +
            'bye bye...\n',
        ),
      ),
    ).toBe('shutdown');
    expect(endedOf(recognise(`${start(0)}${at(1)} # Failed listening on port 6379 (tcp), aborting.\n`))).toBe('exited');
    const always = "Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...";
    expect(endedOf(recognise(`${start(0)}${at(1)} * Ready to accept connections\n${at(2)} # ${always}\n`))).toBe(
      'exited',
    );
    expect(endedOf(recognise('hello\n'))).toBe('unknown');
  });
  test('a line that repeats every second does not push out the others', () => {
    const events = recognise(
      `${start(0)}${at(1)} # Can't save in background: fork: Cannot allocate memory\n` +
        `${`${at(2)} * Connecting to MASTER 10.0.0.1:6379\n${at(2)} # Error condition on socket for SYNC: Connection refused\n`.repeat(500)}`,
    );
    const kept = selectEvents(events);
    expect(kept.length).toBeLessThanOrEqual(60);
    expect(kept.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(['started', 'fork-failed', 'replica-connect-failed']),
    );
  });
});

describe('several files', () => {
  const source = (path: string, text: string, isNamed: boolean, modifiedAt: string) => ({
    path,
    foundBy: 'project' as const,
    isNamed,
    tail: { text, firstLine: 1, modifiedAtMs: Date.parse(modifiedAt) },
  });
  const log = `${start(0)}${at(1)} * Ready to accept connections\n`;
  const fatal =
    "*** FATAL CONFIG FILE ERROR ***\nReading the configuration file, at line 1\n>>> 'prot 1'\nBad directive\n";
  const local = (second: number) => recognise(`${at(second)} * Ready to accept connections`)[0]?.at ?? '';
  test('what stderr holds is newer than the log: that was the last attempt', () => {
    expect(
      combineLogs([source('redis.log', log, true, local(1)), source('err.log', fatal, false, local(30))], [6379]),
    ).toMatchObject({ file: 'redis.log', ended: 'exited' });
  });
  test('what stderr holds is older: it is history', () => {
    const combined = combineLogs(
      [
        source('redis.log', `${start(40)}${at(41)} * Ready to accept connections\n`, true, local(41)),
        source('err.log', fatal, false, local(30)),
      ],
      [6379],
    );
    expect(combined?.ended).toBe('ready');
    expect(combined?.events[0]).toMatchObject({ kind: 'config-fatal', afterLastStart: false });
  });
  test("another server's log is left out", () => {
    expect(combineLogs([source('other.log', log, false, local(1))], [6380])).toBeNull();
    expect(combineLogs([source('other.log', log, false, local(1))], [6379])).toMatchObject({ ended: 'ready' });
  });
});
