import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { World } from '../../../../../../testbed/index.ts';

export interface FakeRequest {
  method: string;
  url: URL;
  headers: IncomingHttpHeaders;
  /** What was sent with it. */
  body: string;
}

export interface FakeResponse {
  status: number;
  /** Sent as JSON, or as it is if it is a text. */
  says?: unknown;
  headers?: Record<string, string>;
}

type Answer = FakeResponse | 'never';

/** A provider's API on an address of this machine, until the test ends. `never`: it hangs. Returns its URL. */
export async function startApi(
  world: World,
  host: string,
  answer: (asked: FakeRequest) => Answer | Promise<Answer>,
): Promise<string> {
  const server = createServer(async (request, response) => {
    const { method = 'GET', headers } = request;
    const url = new URL(request.url ?? '/', `http://${headers.host}`);
    const given = await answer({ method, url, headers, body: await text(request) });
    if (given === 'never') return;
    const { status, says } = given;
    response.writeHead(status, { 'content-type': 'application/json', ...given.headers });
    response.end(typeof says === 'string' ? says : JSON.stringify(says));
  });
  await new Promise<void>((resolve) => server.listen(0, host, resolve));
  world.defer(() => {
    server.close();
    server.closeAllConnections();
  });
  return `http://${host}:${(server.address() as AddressInfo).port}`;
}

/** Refuses a request before this one: the provider asks to wait. */
export const busy = (seconds: string, says: unknown = { message: 'Too Many Requests' }): FakeResponse => ({
  status: 429,
  says,
  headers: { 'retry-after': seconds },
});
