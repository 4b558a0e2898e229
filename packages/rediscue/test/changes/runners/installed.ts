import { join } from 'node:path';
import { Server } from '../../../../../testbed/index.ts';
import { host } from '../connect.ts';
import type { Config, Setup } from '../stage-options.ts';

/** A bare process that is always started by the same command. */
export class InstalledServer extends Server {
  setup: Setup = {};
  command: readonly string[] = [];
  /** As the checker reaches it. */
  dataFolder: string = join(this.folder, 'data');
  /** As other servers reach it. */
  get address(): string {
    return host;
  }

  /** What its runner needs in the configuration. */
  get config(): Config {
    return {};
  }

  /** A file of its folder, as the server names it. Redis is in the data folder once it has read `dir`. */
  pathTo(name: string, from = '..'): string {
    return `${this.setup.hasRelativePaths ? from : this.folder}/${name}`;
  }

  /** Takes the server's arguments, once its files are written. Returns how it is started, for the transcript. */
  register(words: readonly string[]): string {
    const asNobody = ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'];
    this.command = [...(this.setup.runsAsNobody ? asNobody : []), this.options.binary ?? '', ...words];
    return `${this.command.join(' ')} &`;
  }

  override async start(): Promise<this> {
    const [program = '', ...words] = this.command;
    this.output = '';
    const onOutput = (text: string) => {
      this.output += text;
    };
    this.child = this.world.spawn(program, words, { cwd: this.folder, onOutput });
    return this;
  }
}

/** A server that systemd or Docker runs. */
export abstract class ManagedServer extends InstalledServer {
  /** Of its unit or container. */
  readonly name: string = `redis-${this.port}`;
  /** 0 while its runner has no process for it. */
  abstract override get pid(): number;
}

export const dataFolderOf = (server: Server): string =>
  server instanceof InstalledServer ? server.dataFolder : join(server.folder, 'data');

export const addressOf = (server: Server): string => (server instanceof InstalledServer ? server.address : host);
