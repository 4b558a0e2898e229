import { requestEngine } from './request.ts';
import type { EngineAddress } from './sockets.ts';

/** The engine could not be used: no permission, no answer in time, or an invalid answer. */
export class EngineUnavailable extends Error {
  readonly code: string | null;
  constructor(message: string, code: string | null = null) {
    super(message);
    this.name = 'EngineUnavailable';
    this.code = code;
  }
}

const maxBytes = 4 * 1024 * 1024;
const tooLong = 'ANSWER_TOO_LONG';
/** This many lines still fit, even of the greatest length. */
const fewLines = 60;

interface EngineResponse {
  body: Buffer;
  /** `Docker/27.1 (linux)`, `Libpod/4.3.1 (linux)`. */
  server: string;
}

interface EngineCall {
  path: string;
  method?: 'GET' | 'POST' | 'PUT' | 'DELETE';
  /** A buffer is a tar archive. Anything else is sent as JSON. */
  body?: object;
}

/** One request of Docker's API, whatever its status. Rejects with EngineUnavailable, also for more than 4 MiB. */
export async function callEngine(
  address: EngineAddress,
  { path, method = 'GET', body }: EngineCall,
  signal: AbortSignal,
): Promise<EngineResponse & { status: number }> {
  const type = body && { 'content-type': Buffer.isBuffer(body) ? 'application/x-tar' : 'application/json' };
  const response = await requestEngine(address, path, {
    method,
    headers: { accept: 'application/json', ...type },
    body: Buffer.isBuffer(body) ? body : JSON.stringify(body),
    signal,
    timeoutMs: null,
    maxBytes,
  }).catch((error: NodeJS.ErrnoException) => {
    throw new EngineUnavailable(error.message, error.code ?? null);
  });
  if (response.isCut) throw new EngineUnavailable('the answer is too long', tooLong);
  return { status: response.status, body: response.body, server: response.headers.get('server') ?? '' };
}

async function get(address: EngineAddress, path: string, signal: AbortSignal): Promise<EngineResponse> {
  const got = await callEngine(address, { path }, signal);
  if (got.status !== 200) throw new EngineUnavailable(refusal(got.status, got.body.toString('utf8')));
  return got;
}

/** Go's servers say this to a client without TLS. */
const refusal = (status: number | undefined, body: string): string =>
  status === 400 && body.includes('HTTP request to an HTTPS server')
    ? 'the engine uses TLS, but DOCKER_TLS_VERIFY is not set'
    : `the engine answered ${status}`;

/** The same, as JSON. */
export async function getJson(
  address: EngineAddress,
  path: string,
  signal: AbortSignal,
): Promise<{ value: unknown; server: string }> {
  const { body, server } = await get(address, path, signal);
  try {
    return { value: JSON.parse(body.toString('utf8')), server };
  } catch {
    throw new EngineUnavailable('the answer is no JSON');
  }
}

/**
 * The newest lines of a container's output; if they are very long, fewer. Without a terminal, the engine sends frames,
 * which are decoded here.
 * `since`: seconds since 1970 from which on lines are returned. Each line then begins with its time.
 */
export async function getLogs(
  address: EngineAddress,
  id: string,
  lines: number,
  signal: AbortSignal,
  since?: number,
): Promise<string> {
  const timed = since === undefined ? '' : `&timestamps=1&since=${since}`;
  const newest = (count: number) =>
    get(address, `/containers/${id}/logs?stdout=1&stderr=1&tail=${count}${timed}`, signal);
  const { body } = await newest(lines).catch((error: unknown) => {
    if (error instanceof EngineUnavailable && error.code === tooLong) return newest(fewLines);
    throw error;
  });
  return unframe(body);
}

/** Null if the container hasn't exited in the last minute, or the engine has forgotten that. */
export async function lastExitCode(address: EngineAddress, id: string, signal: AbortSignal): Promise<number | null> {
  const now = Date.now() / 1000;
  const filters = encodeURIComponent(JSON.stringify({ container: [id], event: ['die'] }));
  const { body } = await get(address, `/events?since=${now - 60}&until=${now}&filters=${filters}`, signal);
  const [, code] = [...body.toString('utf8').matchAll(/"exitCode":"(\d+)"/g)].at(-1) ?? [];
  return code === undefined ? null : Number(code);
}

/** Eight bytes before each piece: stream, three zeros, length. With a terminal there are no frames. */
export function unframe(body: Buffer): string {
  const parts: Buffer[] = [];
  let at = 0;
  while (at + 8 <= body.length) {
    const isFrame = (body[at] as number) <= 2 && body[at + 1] === 0 && body[at + 2] === 0 && body[at + 3] === 0;
    if (!isFrame) return at === 0 ? body.toString('utf8') : Buffer.concat(parts).toString('utf8');
    const end = at + 8 + body.readUInt32BE(at + 4);
    parts.push(body.subarray(at + 8, Math.min(end, body.length)));
    at = end;
  }
  return parts.length > 0 ? Buffer.concat(parts).toString('utf8') : body.toString('utf8');
}
