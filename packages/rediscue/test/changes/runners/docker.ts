import { spawnSync } from 'node:child_process';
import { existsSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../../../../testbed/index.ts';
import type { Config } from '../stage-options.ts';
import { ManagedServer } from './installed.ts';

const configFolder = '/usr/local/etc/redis';
export const image = 'redis:8';
/** This host has no DNS server, and a replica would hang for 10 s in each lookup of its stopped primary. */
export const dnsOptions = ['timeout:1', 'attempts:1'];

/** A server in a container of Docker. Its paths there aren't those of the host, and it logs to its output. */
export class DockerServer extends ManagedServer {
  innerPort: number = this.port;
  /** The folder of the host that has its configuration. */
  protected configSource: string = this.folder;

  override get address(): string {
    return this.setup.hasHostNetwork ? super.address : this.name;
  }

  override get config(): Config {
    return { logfile: '""', 'protected-mode': 'no', ...(!this.setup.hasHostNetwork && { bind: '0.0.0.0' }) };
  }

  override pathTo(name: string): string {
    return name === 'data' ? '/data' : `${configFolder}/${name}`;
  }

  override register(words: readonly string[]): string {
    const { name, setup, world } = this;
    if (setup.hasVolume) {
      rmdirSync(this.dataFolder);
      this.#docker('volume', 'create', name);
      this.dataFolder = this.#docker('volume', 'inspect', '--format', '{{.Mountpoint}}', name);
    }
    // The user of the image.
    if (!setup.isFileReadOnly) world.run('chown', ['-R', '999:1000', this.folder]);
    const command = this.create(words, this.#mounts());
    world.defer(() => {
      // Rediscue keeps a container that it has replaced, under a longer name.
      this.#docker('rm', '--force', ...this.#docker('ps', '--all', '--quiet', `--filter=name=${name}`).split('\n'));
      if (setup.hasVolume) this.#docker('volume', 'rm', name);
    });
    return command;
  }

  protected create(words: readonly string[], mounts: readonly string[]): string {
    const { name, setup } = this;
    const options = [
      `--name=${name}`,
      ...mounts.map((mount) => `--volume=${mount}`),
      `--network=${setup.hasHostNetwork ? 'host' : 'shop'}`,
      ...dnsOptions.map((option) => `--dns-opt=${option}`),
      ...(setup.hasHostNetwork ? [] : [`--publish=127.0.0.1:${this.port}:${this.innerPort}`]),
      ...(setup.hasRestartPolicy ? ['--restart=unless-stopped'] : []),
      ...[image, 'redis-server', ...words],
    ];
    this.#docker('create', ...options);
    return `docker run --detach ${options.join(' ')}`;
  }

  #mounts(): string[] {
    const { hasVolume, hasTls, mountsEachFile, isFileReadOnly } = this.setup;
    const files = ['redis.conf', 'local.conf', 'users.acl'].filter((file) => existsSync(join(this.configSource, file)));
    const certificates = join(this.world.folder, 'authority');
    return [
      `${hasVolume ? this.name : this.dataFolder}:/data`,
      ...(mountsEachFile || files.length === 0 ? files : ['.']).map(
        (path) => `${join(this.configSource, path)}:${join(configFolder, path)}${isFileReadOnly ? ':ro' : ''}`,
      ),
      ...(hasTls ? [`${certificates}:${certificates}:ro`] : []),
    ];
  }

  override get pid(): number {
    return Number(this.#docker('inspect', '--format', '{{.State.Pid}}', this.name));
  }

  override log(): string {
    return spawnSync('docker', ['logs', this.name], { encoding: 'utf8' }).output.join('');
  }

  override async start(): Promise<this> {
    if (this.pid !== 0) return this;
    const starts = () => this.log().split(/ready to accept/i).length;
    const before = starts();
    this.#docker('start', this.name);
    // A published port accepts connections before the server does.
    await eventually('it is ready or exits', () => starts() > before || this.pid === 0);
    return this;
  }

  override async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    this.#docker(signal === 'SIGKILL' ? 'kill' : 'stop', this.name);
    await this.ended();
  }

  /** With a restart policy, Docker keeps trying. */
  override async ended(): Promise<null> {
    await eventually('the container exits', () => this.pid === 0);
    return null;
  }

  #docker(...words: string[]): string {
    return this.world.run('docker', words).trim();
  }
}
