import { checkFor, codesOf } from '../../packages/rediscue/src/diagnose/sources/error-text/index.ts';
import { checks, type ErrorRow } from '../../packages/rediscue/src/redis/errors/row.ts';
import { errorTable } from '../../packages/rediscue/src/redis/errors/table/index.ts';
import type { Generated } from './generated.ts';
import { notice, text } from './markdown.ts';

/** By the first part of an ID. */
const sections = {
  connection: 'Network and TLS',
  reply: 'Replies of Redis and Valkey',
  provider: 'Replies of managed services',
  client: 'Client libraries',
  queue: 'Queues and sessions',
  'server-log': "The server's own log",
  'app-log': "The app's own words",
};

const span = (words: string): string => (words.includes('`') ? `\`\` ${words} \`\`` : `\`${words}\``);
const link = (code: string): string => `[${code}](causes/${code}.md)`;
const isUsualCheck = ({ check }: ErrorRow): boolean =>
  [checks.path, checks.server, checks.project].some((usual) => usual === check);

function entry(row: ErrorRow): string[] {
  const { what, command } = checkFor(row);
  const wordings = (row.origin === 'app' ? [] : [...(row.says ?? []), ...(row.shared ?? [])])
    .filter((phrase) => !row.examples.some((example) => example.includes(phrase)))
    .map((phrase) => span(phrase.replace('*', '…').replaceAll('#', 'N').trim()));
  const codes = codesOf(row);
  return [
    `### ${text(row.title)}`,
    ['```text', ...row.examples, '```'].join('\n'),
    text(row.meaning),
    row.causes.map((cause, index) => `${index + 1}. ${text(cause)}`).join('\n'),
    ...(isUsualCheck(row) ? [] : [`${what} ${span(command)}`]),
    ...(wordings.length > 0 ? [`Other wordings: ${wordings.join(', ')}.`] : []),
    `ID: ${span(row.id)}.${codes.length > 0 ? ` Related causes: ${codes.map(link).join(', ')}.` : ''}`,
  ];
}

/** Every error that `explain` knows, with its wordings, so that a search for a message finds it. */
export function errorMessagesPage(): Generated {
  const intro =
    `What ${errorTable.length} errors of Redis, Valkey and their clients mean, with their usual causes in order. ` +
    'Search this page for a few words of your message, or let [`rediscue explain`](../explain.md) find it. ' +
    'Unless an entry names another way, `rediscue diagnose` finds the cause: run it where your app runs, in its folder.';
  const parts = Object.entries(sections).flatMap(([family, heading]) => [
    `## ${heading}`,
    ...errorTable.filter(({ id }) => id.startsWith(`${family}/`)).flatMap(entry),
  ]);
  return {
    file: 'docs/reference/error-messages.md',
    text: `${[notice, '# Redis error messages', intro, ...parts].join('\n\n')}\n`,
  };
}
