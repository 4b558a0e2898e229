import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { parse, stringify } from 'yaml';
import { freePort } from '../../../../../testbed/index.ts';
import { DockerServer, dnsOptions, image } from './docker.ts';

/** A service in the project's compose.yaml. `start` and `stop` keep its container, as a reboot does. */
export class ComposeServer extends DockerServer {
  #words: readonly string[] = [];

  get #project(): string {
    return join(this.world.folder, this.setup.isOutsideProject ? 'project' : '.');
  }

  protected override create(words: readonly string[], mounts: readonly string[]): string {
    const { name, setup, world } = this;
    this.#words = words;
    const command = ['redis-server', ...words];
    const fromProject = (path: string) => `./${relative(this.#project, path)}`.replace('./../', '../');
    const service = {
      image,
      container_name: name,
      command: setup.hasCommandList ? command : command.map(quoted).join(' '),
      volumes: mounts.map((mount) => mount.replace(/^\/[^:]+/, fromProject)),
      dns_opt: dnsOptions,
      ...(setup.hasHostNetwork ? { network_mode: 'host' } : { ports: [`127.0.0.1:${this.port}:${this.innerPort}`] }),
      ...(setup.hasRestartPolicy && { restart: 'unless-stopped' }),
    };
    const file = join(this.#project, 'compose.yaml');
    const project = existsSync(file)
      ? parse(readFileSync(file, 'utf8'))
      : { name: `shop-${this.port}`, services: {}, networks: { default: { name: 'shop', external: true } } };
    project.services[name] = service;
    if (setup.hasVolume) project.volumes = { ...project.volumes, [name]: { external: true } };
    mkdirSync(this.#project, { recursive: true });
    writeFileSync(file, stringify(project, { lineWidth: 0, version: '1.1' }));
    world.run('docker', ['compose', 'create', name], { cwd: this.#project });
    return `docker compose up -d ${name}  # ${JSON.stringify(service)}`;
  }

  /** Replaces the containers of these services, if compose.yaml has changed for them. */
  up(servers: readonly ComposeServer[] = [this]): void {
    this.world.run('docker', ['compose', 'up', '-d', ...servers.map(({ name }) => name)], { cwd: this.#project });
  }

  /** Adds a service with the same command and configuration files, and its own data. */
  async addNeighbour(): Promise<ComposeServer> {
    const other = new ComposeServer(this.world, await freePort(), { ...this.options, name: 'neighbour' });
    other.setup = this.setup;
    other.innerPort = this.innerPort;
    other.configSource = this.folder;
    other.register(this.#words);
    return other;
  }
}

const quoted = (word: string): string => (/^[\w./:@+-]+$/.test(word) ? word : `"${word}"`);
