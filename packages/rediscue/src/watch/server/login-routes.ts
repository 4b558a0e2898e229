import type { IncomingHttpHeaders } from 'node:http';
import { type Answer, html, json, redirect } from './answer.ts';
import { type Login, portIn } from './login.ts';
import { problems } from './problems.ts';
import type { Route } from './route.ts';

/** `linkOf` makes an address of a code. */
export const loginRoutes = (login: Login, linkOf: (code: string) => string): Route[] => [
  {
    method: 'GET',
    path: '/login',
    access: 'public',
    answer: async ({ query, headers, socket }) => {
      const cookie = await login.redeem(query.get('code') ?? '', { headers, socket });
      if (cookie === null) throw problems.usedLink();
      const { path, forget } = wantedBefore(headers);
      return redirect(path, { 'set-cookie': [cookie, forget] });
    },
  },
  {
    method: 'POST',
    path: '/api/v1/logout',
    answer: async (request) => ({ ...json({}), headers: { 'set-cookie': await login.logOut(request) } }),
  },
  // A program of this machine reads the token from its file, and opens a browser with the link.
  { method: 'POST', path: '/api/v1/login-links', answer: () => json({ url: linkOf(login.newCode()) }, 201) },
];

/** Marks an address that was already opened again. */
export const reopenedMark = 'again';

/**
 * Browsers leave out a strict cookie where a person follows a link of another site, such as a chat. Opened by this
 * page, the same address gets it.
 */
export function openedAgain(path: string, query: URLSearchParams) {
  const again = new URLSearchParams(query);
  again.set(reopenedMark, '1');
  const address = `${path}?${again}`.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
  return html(`<!doctype html><title>Rediscue</title><meta http-equiv="refresh" content="0;url=${address}">`);
}

/** The cookie with the page that was requested before the login, such as the incident that a message links to. */
const wantedName = (headers: IncomingHttpHeaders): string => `rediscue_wanted_${portIn(headers)}`;
/** Without what would lead to another host. */
const ownPath = /^\/(?!\/)[\w.~%/-]{0,500}$/;

function wantedBefore(headers: IncomingHttpHeaders): { path: string; forget: string } {
  const name = wantedName(headers);
  const cookie = (headers.cookie ?? '').split('; ').find((each) => each.startsWith(`${name}=`));
  const path = cookie?.slice(name.length + 1) ?? '/';
  return { path: ownPath.test(path) ? path : '/', forget: `${name}=; Path=/login; Max-Age=0` };
}

/** The page for a person who isn't logged in. The login link then leads to the requested page. */
export function loginPage(path: string, headers: IncomingHttpHeaders): Answer {
  const page = html(
    '<!doctype html><html lang="en"><title>Rediscue</title><h1>You are not logged in</h1>' +
      '<p>For a login link, run <code>rediscue watch open</code> in your project. A link works once.</p>',
    401,
  );
  if (!ownPath.test(path)) return page;
  const wanted = `${wantedName(headers)}=${path}; Path=/login; Max-Age=3600; HttpOnly; SameSite=Lax`;
  return { ...page, headers: { ...page.headers, 'set-cookie': wanted } };
}
