import { signalWithin } from '../../../common/time/deadline.ts';
import type { Credentials, Target, TokenSource } from '../../../redis/target/index.ts';
import { contentsOf } from './contents.ts';
import { tokenErrors } from './errors.ts';

interface Token {
  password: string;
  /** These times are in ms since 1970. */
  fetchedAt: number;
  renewAt: number;
  /** Null: the token doesn't say. */
  expiresAt: number | null;
}

interface CachedToken {
  token: Token | null;
  fetching: Promise<Token> | null;
  failed: { at: number; error: unknown } | null;
}

/** For a token that doesn't say when it expires. gcloud hands out tokens that have 4 minutes left. */
const usualMs = 120_000;
/** A command or a provider isn't asked more often than this. */
const pauseMs = 1000;
/** After a failure, the pause is this long. */
const retryMs = 5000;
const fetchMs = 35_000;

/** By source: all servers of a cluster share one token. */
const held = new Map<string, CachedToken>();

/**
 * A valid token. Halfway to its expiry, the next one is fetched in the background, so no caller waits for it.
 * `refused`: a token that a server has just refused. Throws `config/no-token`.
 */
export async function tokenOf(source: TokenSource, signal: AbortSignal, refused: string | null = null) {
  const key = JSON.stringify(source);
  const state = held.getOrInsert(key, { token: null, fetching: null, failed: null });
  const { token } = state;
  const now = Date.now();
  if (token === null) return (await fetchOnce(state, source, signal)).password;
  const isStale = token.password === refused || now >= (token.expiresAt ?? token.renewAt + usualMs);
  if (now - token.fetchedAt < pauseMs) return token.password;
  if (isStale) return (await fetchOnce(state, source, signal)).password;
  // The present token still works, and the next call tries again.
  if (now >= token.renewAt) fetchOnce(state, source, signal).catch(() => undefined);
  return token.password;
}

function fetchOnce(state: CachedToken, source: TokenSource, signal: AbortSignal): Promise<Token> {
  if (state.failed !== null && Date.now() - state.failed.at < retryMs) return Promise.reject(state.failed.error);
  state.fetching ??= fetchToken(source, signal)
    .then(
      (token) => Object.assign(state, { token, failed: null }).token,
      (error: unknown) => {
        if (!signal.aborted) state.failed = { at: Date.now(), error };
        throw error;
      },
    )
    .finally(() => {
      state.fetching = null;
    });
  return state.fetching;
}

async function fetchToken(source: TokenSource, signal: AbortSignal): Promise<Token> {
  const { from, target } = source;
  const limit = signalWithin(fetchMs, signal);
  try {
    const password =
      'command' in from
        ? await (await import('./from-command.ts')).tokenOfCommand(from.command, source, limit)
        : await (await import('./from-provider.ts')).tokenOfProvider(from, source, limit);
    const fetchedAt = Date.now();
    const { expiresAt } = contentsOf(password);
    const renewAt = fetchedAt + (expiresAt === null ? usualMs : (expiresAt - fetchedAt) / 2);
    return { password, fetchedAt, renewAt, expiresAt };
  } catch (cause) {
    signal.throwIfAborted();
    const said = cause instanceof Error ? cause.message : String(cause);
    const why = limit.aborted ? 'it takes too long' : said;
    throw tokenErrors.noToken({ target, why }, { cause });
  }
}

/** The same target with a token that is valid now. Other targets stay as they are. Throws `config/no-token`. */
export async function withFreshToken(target: Target, signal: AbortSignal, isRefused = false): Promise<Target> {
  const { source, password } = target.credentials;
  if (source === undefined) return target;
  const credentials: Credentials = {
    ...target.credentials,
    password: await tokenOf(source, signal, isRefused ? password : null),
  };
  return { ...target, credentials };
}
