import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { IncomingHttpHeaders } from 'node:http';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { type Answer, html } from '../answer.ts';
import type { Route } from '../route.ts';

/** `npm run build` writes them. In a checkout they are beside the built program. */
const folder = new URL(
  import.meta.url.endsWith('.ts') ? '../../../../dist/dashboard/' : './dashboard/',
  import.meta.url,
);

/** The page with a recorded outage, which opens without an agent. */
export const demoFile = fileURLToPath(new URL('demo.html', folder));

/** Every address of a page gets the same document: its script shows the right one. */
const pages = [
  '/',
  '/servers',
  '/servers/:instance',
  '/groups/:group',
  '/traffic',
  '/incidents',
  '/incidents/:id',
  '/backups',
  '/runbooks',
  '/runbooks/:name',
  '/runs/:id',
  '/alerts',
  '/logs',
];

const types = { 'app.js': 'text/javascript; charset=utf-8', 'app.css': 'text/css; charset=utf-8' };

/** The dashboard's own files. */
export const dashboardRoutes = (): Route[] => [
  ...pages.map((path): Route => ({ method: 'GET', path, answer: ({ headers }) => packed(documentPage(), headers) })),
  ...Object.entries(types).map(
    ([name, type]): Route => ({
      method: 'GET',
      path: `/assets/${name}`,
      answer: ({ headers }) =>
        packed(
          // Its address has a hash of its content.
          { status: 200, type, body: read(name), headers: { 'cache-control': 'private, max-age=31536000, immutable' } },
          headers,
        ),
    }),
  ),
];

const read = (name: string): Buffer => readFileSync(new URL(name, folder));

function documentPage(): Answer {
  const text = read('index.html').toString();
  const marked = text.replace(/\/assets\/(app\.\w+)/g, (address, name) => `${address}?${hashOf(read(name))}`);
  return html(marked);
}

const hashOf = (content: Buffer): string => createHash('sha256').update(content).digest('base64url').slice(0, 10);

const compress = promisify(gzip);

async function packed(answer: Answer, { 'accept-encoding': accepted }: IncomingHttpHeaders): Promise<Answer> {
  if (!/\bgzip\b/.test(String(accepted))) return answer;
  const body = await compress(answer.body as string | Buffer);
  return { ...answer, body, headers: { ...answer.headers, 'content-encoding': 'gzip', vary: 'accept-encoding' } };
}
