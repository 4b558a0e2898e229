import { join } from 'node:path';
import { clean, wrap } from '../../common/text/layout.ts';
import { upperArticle, upperOrdinaryWord } from '../../common/text/letter-case.ts';
import { plural } from '../../common/text/plural.ts';
import { quoted } from '../../common/text/quoted.ts';
import { duration } from '../../common/time/duration.ts';
import { commandsFor } from '../../run/journal/own-commands.ts';
import { type RunRecord, runsOf } from '../../run/journal/records.ts';
import { othersText } from '../../run/passwords/files/index.ts';
import type { Patience } from '../../run/passwords/rotation/patience.ts';
import type { Edit } from '../../run/passwords/rotation/saved-by-hand.ts';
import type { TrialResult } from '../../run/passwords/rotation/withdraw-old.ts';
import { together, usersText } from '../../run/passwords/rotation/words.ts';
import { passwordFileOf } from '../../run/servers/credentials.ts';
import type { Terminal } from '../command.ts';
import { endText, type RunWords } from './end-text.ts';

/** What the steps of a rotation that matter here were given. */
interface Withdrawn {
  users: string[];
  servers: string[];
  source: unknown;
  /** A person gives the new password to some clients. */
  needsClient: boolean;
}
interface Written {
  places: { file: string }[];
  others?: { file: string; lines: number[] }[];
  restart: string | null;
}

/** What `acl rotate` says: what a person has to do now, and how it ended. `again`: the same command. */
export const rotationWords = (again: string, { waitMs, closesOlder }: Patience): RunWords => ({
  step: (record, index) => {
    if (record.operations[index]?.kind !== 'withdraw-passwords' || record.steps[index]?.state !== 'begun') return null;
    const restart = inputOf<Written>(record, 'write-passwords')?.restart;
    const isForOthers = inputOf<Withdrawn>(record, 'withdraw-passwords')?.needsClient;
    if (closesOlder || waitMs === 0 || (restart !== null && !isForOthers)) return null;
    const todo = isForOthers ? 'Give it to its clients' : 'Restart your app';
    return `${placeWithWarning(record)}\n${todo} now. Waiting up to ${duration(waitMs)}.\n\n`;
  },
  end: (record, document, terminal) => {
    const failed = record.steps.findIndex(({ state }) => state === 'failed');
    const { edits = [] } = (record.steps[failed]?.data ?? {}) as { edits?: Edit[] };
    if (edits.length > 0) {
      const saved = edits.some(({ has }) => has === 'unknown') ? ' --saved' : '';
      const flags = `${closesOlder ? ' --reconnect' : ''}${saved}`;
      const commands = [`Then finish:  ${again}${flags}`, `Or give up:   ${commandsFor(record).undo}`];
      return screen(...unsavedText(edits, record.operations[failed]?.kind === 'check-saving'), commands, terminal);
    }
    const { others = [] } = inputOf<Written>(record, 'write-passwords') ?? {};
    const left = others.length === 0 ? '' : `${othersText(others)}.`;
    const at = record.operations.findIndex(({ kind }) => kind === 'withdraw-passwords');
    const seen = record.steps[at]?.data as TrialResult | null | undefined;
    const given = inputOf<Withdrawn>(record, 'withdraw-passwords');
    const isDone = document.outcome === 'done';
    if (!given || (!isDone && record.steps[at]?.state !== 'failed')) return endText(document, terminal, [], [], record);
    const undo = `Undo it:  ${commandsFor(record).undo}`;
    const verb = given.users.length === 1 ? 'has' : 'have';
    const head = `✔ ${upperArticle(usersText(given.users))} ${verb} a new password`;
    // Nothing was left to withdraw: the servers have restarted with only the new password.
    if (!seen && isDone)
      return screen(
        head,
        [placeText(record), 'Restart clients that still have the old one: Redis refuses it.', left],
        [undo],
        terminal,
      );
    if (!seen) return endText(document, terminal, [], [], record);
    return isDone
      ? screen(head, [...movedText(given, seen), placeText(record), left], [undo], terminal)
      : screen(...stuckText(given, seen, placeWithWarning(record)), [`Finish:   ${again}`, undo], terminal);
  },
});

/** For a rotation that another command has begun: `run resume` can't say that a person has saved the password. */
export function wordsIfUnsaved(record: RunRecord): RunWords | undefined {
  const { edits = [] } = (record.steps.find(({ state }) => state === 'failed')?.data ?? {}) as { edits?: Edit[] };
  if (record.runbook !== 'rotate-passwords' || !edits.some(({ has }) => has === 'unknown')) return undefined;
  const { users = [] } = inputOf<Pick<Withdrawn, 'users'>>(record, 'check-saving') ?? {};
  const patience = inputOf<Patience>(record, 'withdraw-passwords') ?? { waitMs: 0, closesOlder: false };
  return rotationWords(['rediscue acl rotate', ...users.map(quoted)].join(' '), patience);
}

const inputOf = <Input>({ operations }: RunRecord, kind: string): Input | undefined =>
  operations.find((each) => each.kind === kind)?.input as Input | undefined;

/** Where the new password is. */
function placeText(record: RunRecord): string {
  const { needsClient, source, users = [] } = inputOf<Withdrawn>(record, 'withdraw-passwords') ?? {};
  const files = (inputOf<Written>(record, 'write-passwords')?.places ?? []).map(({ file }) => file);
  // Relative to the project, where the command runs.
  const folder = join(runsOf(''), record.id);
  const own = users.length === 1 ? passwordFileOf(folder, users[0] ?? '') : folder;
  const places = [...files, ...(needsClient && source === 'made' ? [own] : [])];
  return places.length === 0 ? '' : `The new password is in ${together(places)}.`;
}

/** For a rotation that waits or has stopped. Only one that is done ends with the warnings of its steps. */
function placeWithWarning(record: RunRecord): string {
  const written = record.steps[record.operations.findIndex(({ kind }) => kind === 'write-passwords')];
  return [placeText(record), written?.warning].filter(Boolean).join(' ');
}

function movedText({ servers }: Withdrawn, { moved, away, notSaved }: TrialResult): string[] {
  return [
    `${plural(servers.length, 'server')} ${servers.length === 1 ? 'accepts' : 'accept'} only the new one${notSaved}.`,
    moved.length === 0 ? 'No client was connected.' : `Clients on ${together(moved)} use it.`,
    ...(away.length === 0
      ? []
      : [
          `${together(away)} ${away.length === 1 ? "hasn't" : "haven't"} come back yet. ` +
            'Redis refuses clients that still have the old password.',
        ]),
  ];
}

/** Who keeps the old password from being withdrawn, and what to do. */
function stuckText({ users }: Withdrawn, { refused, older }: TrialResult, place: string): [string, string[]] {
  const names = usersText(users);
  const both = `So ${names} can log in with both passwords. ${place}`;
  const hosts = refused.length > 0 ? refused : older;
  const isOne = hosts.length === 1;
  if (refused.length > 0)
    return [
      `✖ ${together(hosts)} still ${isOne ? 'uses' : 'use'} the old password`,
      [both, `Give ${isOne ? 'this client' : 'these clients'} the new one first.`],
    ];
  if (older.length > 0)
    return [
      `✖ ${together(hosts)} may still have the old password`,
      [
        `${isOne ? "This client hasn't" : "These clients haven't"} connected again. ${both}`,
        `Restart ${isOne ? 'it' : 'them'} first. Clients that read the password again when they connect need no ` +
          'restart: add --reconnect.',
      ],
    ];
  return [
    `✖ No client of ${names} has the new password yet`,
    [both, 'Connect a client with the new one first. If there is none, add --reconnect.'],
  ];
}

/** What a person has to write into files that servers can't write. `isEarly`: no password has changed yet. */
function unsavedText(edits: readonly Edit[], isEarly: boolean): [string, string[]] {
  const servers = [...new Set(edits.map(({ server }) => server))];
  // It may also begin with the name of a server.
  const why = upperOrdinaryWord(edits[0]?.why ?? '');
  const files = Map.groupBy(edits, ({ server, file }) => (servers.length === 1 ? file : `${file} of ${server}`));
  return [
    `✖ ${together(servers)} can't save a new password`,
    [
      `${why.replace(/\.$/, '')}.`,
      isEarly ? 'No password was changed: the old one still works.' : 'Both passwords are valid.',
      ...[...files].flatMap(([file, some]) => [`Change ${file} yourself:`, ...some.map(({ todo }) => todo)]),
      isEarly
        ? "Don't restart Redis before you finish: your app still has the old password."
        : "Don't restart Redis before that: it would refuse the new password.",
    ],
  ];
}

function screen(
  head: string,
  sentences: readonly string[],
  commands: readonly string[],
  { unicode, width }: Terminal,
): string {
  const lines = [
    unicode ? head : head.replace(/^\S /, ''),
    '',
    ...sentences.filter((each) => each !== '').flatMap((each) => wrap(clean(each), width - 2, '  ')),
    '',
    ...commands.map((each) => `  ${each}`),
  ];
  return `${lines.join('\n')}\n`;
}
