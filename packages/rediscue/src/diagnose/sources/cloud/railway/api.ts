import { hideSecrets } from '../../../../common/secrets/known-secrets.ts';
import { CallFailed, call } from '../call.ts';
import { at, type Json, list, text } from '../facts/json.ts';
import type { Login } from './login.ts';

type Variables = Readonly<Record<string, unknown>>;

/** Asks Railway's API, and returns `data`. Throws `CallFailed`, whose message says what to do. */
export const ask = (login: Login, query: string, variables: Variables, signal: AbortSignal): Promise<Json> =>
  send(login, { query, variables }, signal, true);

/** The same for a change, which is never sent again after a fault. */
export const change = (login: Login, query: string, variables: Variables, signal: AbortSignal): Promise<Json> =>
  send(login, { query, variables }, signal, false);

async function send(
  { api, headers, renew }: Login,
  body: { query: string; variables: Variables },
  signal: AbortSignal,
  reads: boolean,
): Promise<Json> {
  const answer = await call(api, { method: 'POST', headers, body, reads, signal }).catch((error: unknown) => {
    if (!(error instanceof CallFailed)) throw error;
    if (error.status === 401) throw new CallFailed(`Railway refuses the login: ${renew}`, 401, error.answer);
    if (error.status === 429)
      throw new CallFailed('Railway takes no more requests for now: try again later', 429, error.answer);
    throw error;
  });
  // A refusal comes with status 200, too.
  const [error] = list(answer, 'errors');
  const data = at(answer, 'data');
  if (error === undefined && typeof data === 'object' && data !== null) return data as Json;
  const said = hideSecrets(text(error, 'message') ?? 'it sent no data').slice(0, 300);
  const isOfLogin = /not authorized|unauthorized|token not found/i.test(said);
  throw new CallFailed(
    isOfLogin ? `Railway refuses the login (${said}): ${renew}` : `it answers: ${said}`,
    200,
    answer,
  );
}

/** The nodes of a connection. */
export const nodesOf = (value: unknown, ...path: string[]): Json[] =>
  list(value, ...path, 'edges').flatMap((edge) => {
    const node = at(edge, 'node');
    return typeof node === 'object' && node !== null ? [node as Json] : [];
  });

/** The cursor of the next page; null after the last one. */
export const nextOf = (value: unknown, ...path: string[]): string | null =>
  at(value, ...path, 'pageInfo', 'hasNextPage') === true ? text(value, ...path, 'pageInfo', 'endCursor') : null;
