// The API of a container engine whose containers are ordinary processes of this machine: enough for whoever reads
// containers. This is a thread of the tests' process, which answers while the tests themselves keep that busy.
import { createServer, type Server } from 'node:http';
import { parentPort } from 'node:worker_threads';

/** A container that runs as a process of this machine. */
export interface BoxOfDouble {
  name: string;
  labels?: Record<string, string>;
  network?: string;
  aliases?: string[];
  /** Its address in that network. */
  ownAddress?: string;
  /** Its published port on loopback. In the network `host`, it publishes none. */
  port: number;
  /** The address on which it claims to publish that. */
  address?: string;
  pid: number;
}

/** Starts an engine at a socket, or stops the one that is there. */
export type Order = { start: string; boxes: readonly BoxOfDouble[] } | { stop: string };

const engines = new Map<string, Server>();
parentPort?.on('message', (order: Order) => {
  if ('start' in order) engines.set(order.start, serve(order.start, order.boxes));
  else {
    engines.get(order.stop)?.close().closeAllConnections();
    engines.delete(order.stop);
  }
});

const described = (boxes: readonly BoxOfDouble[]) =>
  boxes.map(({ name, labels = {}, network = 'bridge', aliases = [], port, address = '127.0.0.1', ...box }, index) => {
    const { pid, ownAddress = '' } = box;
    const isOnHost = network === 'host';
    const bindings = isOnHost ? {} : { '6379/tcp': [{ HostIp: address, HostPort: String(port) }] };
    const Id = String(index + 1)
      .repeat(64)
      .slice(0, 64);
    const Networks = { [network]: { IPAddress: ownAddress, Aliases: aliases } };
    const since = '2026-12-01T08:00:00Z';
    return {
      short: {
        Id,
        Names: [`/${name}`],
        Image: 'redis:7.2',
        Command: 'docker-entrypoint.sh redis-server',
        State: 'running',
        Ports: isOnHost ? [] : [{ IP: address, PrivatePort: 6379, PublicPort: port, Type: 'tcp' }],
        Labels: labels,
        NetworkSettings: { Networks },
      },
      full: {
        Id,
        Name: `/${name}`,
        Created: since,
        RestartCount: 0,
        State: { Status: 'running', Pid: pid, ExitCode: 0, StartedAt: since, FinishedAt: '0001-01-01T00:00:00Z' },
        Config: {
          Image: 'redis:7.2',
          Env: [],
          Cmd: ['redis-server'],
          Entrypoint: ['docker-entrypoint.sh'],
          Labels: labels,
          User: '999',
          ExposedPorts: { '6379/tcp': {} },
        },
        HostConfig: {
          RestartPolicy: { Name: 'unless-stopped' },
          Memory: 0,
          PortBindings: bindings,
          ...(isOnHost && { NetworkMode: 'host' }),
        },
        NetworkSettings: { Ports: bindings, Networks },
        Mounts: [],
      },
    };
  });

function serve(socket: string, boxes: readonly BoxOfDouble[]): Server {
  const containers = described(boxes);
  return createServer(({ url = '' }, response) => {
    const path = url.replace(/^\/v[\d.]+/, '').replace(/\?.*/, '');
    const found =
      path === '/containers/json'
        ? containers.map(({ short }) => short)
        : containers.find(({ full }) => path === `/containers/${full.Id}/json`)?.full;
    const isLog = path.endsWith('/logs');
    response.writeHead(found || isLog ? 200 : 404, {
      'content-type': 'application/json',
      server: 'Docker/27.0.0 (linux)',
    });
    response.end(isLog ? '' : JSON.stringify(found ?? { message: 'not found' }));
  }).listen(socket);
}
