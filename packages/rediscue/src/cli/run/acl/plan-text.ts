import { numberText } from '../../../common/number-text.ts';
import { plural } from '../../../common/plural.ts';
import { quoted } from '../../../common/quoted.ts';
import { clean, wrap } from '../../../common/text/layout.ts';
import type { RightsPlan } from '../../../run/commands/contract.ts';
import type { AclPlanDocument } from '../../../run/users/contract.ts';
import { observedText } from '../../../run/users/document.ts';
import type { Terminal } from '../../command.ts';

type Server = AclPlanDocument['servers'][number];

/** More rows would not fit on one screen. */
const mostRows = 8;

export function changeText({ document: plan, allowing }: RightsPlan, { width, unicode }: Terminal): string {
  const { user, servers, checked, losses, unseen, perhaps, notes } = plan;
  const mark = (sign: '✔' | '✖' | '!') => (unicode ? `${sign} ` : '');
  const clients = plan.clients.reduce((sum, { connections }) => sum + connections, 0);
  const isNew = servers.every(({ now }) => now === null);
  const title =
    losses.length > 0
      ? `${mark('✖')}${clean(user)} would lose something that ${plural(clients, 'connected client')} ${clients === 1 ? 'uses' : 'use'}`
      : `${isNew ? 'Create the user' : 'Change the rights of'} ${clean(user)} on ${servers.length === 1 ? servers[0]?.server : `${servers.length} servers`}`;
  const watched = servers.some(({ observedMs }) => observedMs > 0);
  const bullets = [
    ...(clients > 1 ? bullet('', `Clients: ${several(plan.clients.map(clientText))}`, width) : []),
    ...(losses.length === 0 && checked === 0 && !isNew && !plan.rules.every(isMore)
      ? bullet(mark('!'), `No client of ${clean(user)} was seen, so nobody knows whether this would break one.`, width)
      : []),
    ...(losses.length === 0 && checked > 0 && watched && !isNew
      ? bullet(mark('✔'), `What clients of ${clean(user)} did still works (${observedText(servers)} seen).`, width)
      : []),
    ...(perhaps.length > 0
      ? bullet(
          mark('!'),
          `Some clients disconnected too early to see their user. If it was ${clean(user)}, they would lose ${kinds(perhaps)}.`,
          width,
        )
      : []),
    ...(unseen.length > 0
      ? bullet(
          mark('!'),
          `${clean(user)} also loses these commands, which nobody used just now: ${several(unseen)}.`,
          width,
        )
      : []),
    ...notes.flatMap((note) => bullet(mark('!'), clean(note), width)),
  ];
  const paragraphs = [
    [title],
    groupsOf(servers).flatMap((group) => rightsLines(group, servers.length, width)),
    losses.length > 0 ? table(losses, width) : [],
    bullets,
    losses.length > 0 && allowing.length > 0
      ? [
          '  To keep that:',
          `    rediscue acl plan ${words([user, ...withoutOpposites(plan.rules, allowing), ...allowing])}`,
        ]
      : [],
  ];
  return `${paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => `${lines.join('\n')}\n`)
    .join('\n')}`;
}

/** A rule that can take nothing away. */
const isMore = (rule: string): boolean => /^(?:[+~&%(]|on$|all)/i.test(rule);

/** `-get +get` would confuse people. */
const withoutOpposites = (rules: readonly string[], later: readonly string[]): string[] =>
  rules.filter((rule) => !(rule.startsWith('-') && later.includes(`+${rule.slice(1)}`)));

export const words = (all: readonly string[]): string => all.map(quoted).join(' ');

const bullet = (mark: string, text: string, width: number): string[] =>
  wrap(text, width - 4 - mark.length, ' '.repeat(2 + mark.length), `  ${mark}`);

const clientText = ({ client, connections }: AclPlanDocument['clients'][number]): string =>
  `${clean(client)}${connections > 1 ? ` (${plural(connections, 'connection')})` : ''}`;

const kinds = (losses: AclPlanDocument['losses']): string =>
  several([...new Set(losses.map(({ command }) => command))]);

const several = (names: readonly string[]): string =>
  names.length > 8 ? `${names.slice(0, 8).join(', ')} and ${numberText(names.length - 8)} more` : names.join(', ');

/** Servers on which the same changes. */
const groupsOf = (servers: readonly Server[]): Server[][] => [
  ...Map.groupBy(servers, ({ now, wanted }) => JSON.stringify([now, wanted])).values(),
];

function rightsLines(group: readonly Server[], all: number, width: number): string[] {
  const [first] = group;
  const row = (name: string, text: string) => wrap(clean(text), width - 10, ' '.repeat(10), `  ${name.padEnd(8)}`);
  const files = [...new Set(group.flatMap(({ file }) => file ?? []))];
  return [
    ...(group.length === all ? [] : row('Server', group.map(({ server }) => server).join(', '))),
    ...row('Now', first?.now ?? 'no such user'),
    ...row('New', first?.now === first?.wanted ? 'the same' : (first?.wanted ?? '')),
    ...(files.length === 0
      ? []
      : row('Save', files.length > 2 ? `to the file of each server` : `to ${files.join(', ')}`)),
  ];
}

interface Row {
  client: string;
  command: string;
  refused: string;
  times: number;
}

/** One row for each command that clients would lose, with the first client and key as examples. */
function rowsOf(losses: AclPlanDocument['losses']): Row[] {
  const groups = Map.groupBy(losses, ({ command, what }) => `${what} ${command}`).values();
  return [...groups].map((group) => {
    const clients = [...new Set(group.map(({ client }) => client))];
    const objects = [...new Set(group.map(({ object }) => object))];
    const [{ command, what } = { command: '', what: 'command' }] = group;
    const refused = { command: 'the command', login: 'the next login' }[what as string] ?? `${what} ${objects[0]}`;
    return {
      client: `${clients[0]}${others(clients.length)}`,
      command,
      refused: `${refused}${others(objects.length)}`,
      times: group.reduce((sum, { times }) => sum + times, 0),
    };
  });
}

const others = (count: number): string => (count > 1 ? ` +${numberText(count - 1)}` : '');

function table(losses: AclPlanDocument['losses'], width: number): string[] {
  const rows = rowsOf(losses).toSorted((one, other) => other.times - one.times);
  const shown = rows.slice(0, mostRows);
  const widest = (values: readonly string[], most: number) =>
    Math.min(most, Math.max(...values.map((value) => value.length)));
  const first = widest(['CLIENT', ...shown.map(({ client }) => client)], 26);
  const second = widest(['COMMAND', ...shown.map(({ command }) => command)], 18);
  const third = widest(['REFUSED', ...shown.map(({ refused }) => refused)], width - first - second - 16);
  const line = (client: string, command: string, refused: string, times: string) =>
    `  ${cut(client, first)}  ${cut(command, second)}  ${cut(refused, third)}  ${times.padStart(6)}`.trimEnd();
  return [
    line('CLIENT', 'COMMAND', 'REFUSED', 'SEEN'),
    ...shown.map(({ client, command, refused, times }) =>
      line(clean(client), command, clean(refused), `${numberText(times)}×`),
    ),
    ...(rows.length > mostRows ? [`  … and ${rows.length - mostRows} more commands`] : []),
  ];
}

const cut = (text: string, width: number): string =>
  text.length > width ? `${text.slice(0, width - 1)}…` : text.padEnd(width);
