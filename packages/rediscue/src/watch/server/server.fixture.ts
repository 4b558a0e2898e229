import { request as plainly } from 'node:http';
import { request as encrypted } from 'node:https';
import { text } from 'node:stream/consumers';
import type { World } from '../../../../../testbed/index.ts';
import { type AgentServer, createServer, type ServerOptions } from './index.ts';

/** An agent's server that ends with the world. */
export async function serverOf(world: World, options: Partial<ServerOptions> = {}): Promise<AgentServer> {
  const server = await createServer({ port: 0, folder: world.folder, routes: [], ...options });
  world.defer(() => server.close());
  return server;
}

export interface TestRequest {
  method?: string;
  headers?: Record<string, string>;
  body?: string;
  /** The certificate of an authority: asks by TLS. */
  ca?: Buffer;
}

export interface TestResponse {
  status: number;
  headers: Record<string, string | string[] | undefined>;
  text: string;
  /** The code of the problem, where it is one. */
  code: string | null;
}

/** One request with any headers: `fetch` sets some by itself. */
export function ask({ port }: Pick<AgentServer, 'port'>, path: string, { body, ca, ...options }: TestRequest = {}) {
  return new Promise<TestResponse>((resolve, reject) => {
    const request = ca === undefined ? plainly : encrypted;
    const sent = request({ host: '127.0.0.1', port, path, ca, agent: false, ...options }, async (response) => {
      const got = await text(response);
      const isJson = response.headers['content-type']?.startsWith('application/json');
      const code = isJson ? ((JSON.parse(got) as { error?: { code: string } }).error?.code ?? null) : null;
      resolve({ status: response.statusCode ?? 0, headers: response.headers, text: got, code });
    });
    sent.once('error', reject);
    sent.end(body);
  });
}
