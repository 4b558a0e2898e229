import type { IncomingHttpHeaders } from 'node:http';
import type { Socket } from 'node:net';
import type { Answer } from './answer.ts';
import { problems } from './problems.ts';

export interface RouteRequest {
  method: string;
  /** Parts of the path that the route names: `/api/v1/incidents/:id`. */
  params: Readonly<Record<string, string>>;
  query: URLSearchParams;
  headers: IncomingHttpHeaders;
  socket: Socket;
  /** Aborted when the client is gone, or the time is over. */
  signal: AbortSignal;
  /** The content, which has to be JSON. Check it with a schema. */
  body(): Promise<unknown>;
}

export interface Route {
  method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  path: string;
  /** `monitoring`: programs of this machine read it without a login. `public`: everybody does. */
  access?: 'login' | 'monitoring' | 'public';
  /** An answer that continues for as long as the client listens. */
  isEndless?: boolean;
  /** Its first byte may take longer than that of others: a program works on it. */
  isSlow?: boolean;
  answer(request: RouteRequest): Answer | Promise<Answer>;
}

interface Entry {
  route: Route;
  parts: readonly string[];
}

/** Finds the route of a method and a path. The first that fits counts. */
export class Router {
  readonly #entries: readonly Entry[];

  constructor(routes: readonly Route[]) {
    this.#entries = routes.map((route) => ({ route, parts: route.path.split('/') }));
  }

  /** Throws a problem if there is no such route. HEAD is handled as GET. */
  find(method: string, path: string): { route: Route; params: Record<string, string> } {
    const parts = path.split('/').map(decoded);
    const fitting = this.#entries.flatMap(({ route, parts: wanted }) => {
      const params = fit(wanted, parts);
      return params === null ? [] : [{ route, params }];
    });
    const found = fitting.find(({ route }) => route.method === (method === 'HEAD' ? 'GET' : method));
    if (found !== undefined) return found;
    throw fitting.length === 0
      ? problems.noPage()
      : problems.wrongMethod([...new Set(fitting.map(({ route }) => route.method))]);
  }
}

function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    throw problems.badUrl();
  }
}

function fit(wanted: readonly string[], parts: readonly string[]): Record<string, string> | null {
  if (wanted.length !== parts.length) return null;
  const params: Record<string, string> = {};
  for (const [index, name] of wanted.entries()) {
    const part = parts[index] ?? '';
    if (name.startsWith(':') && part !== '') params[name.slice(1)] = part;
    else if (name !== part) return null;
  }
  return params;
}
