import { spawnSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { eventually } from '../../../../../testbed/index.ts';
import { ManagedServer } from './installed.ts';

/** A server that is a service of systemd. */
export class UnitServer extends ManagedServer {
  override register(words: readonly string[]): string {
    const { runsAsNobody, hasRestartPolicy, config } = this.setup;
    const file = `/etc/systemd/system/${this.name}.service`;
    const service = [
      `ExecStart=${[this.options.binary, ...words].map((word) => word || '""').join(' ')}`,
      `WorkingDirectory=${this.folder}`,
      `Type=${config?.daemonize === 'yes' ? 'forking' : 'exec'}`,
      ...(runsAsNobody ? ['User=nobody'] : []),
      // The pause leaves `stop` the time to keep a killed server down.
      ...(hasRestartPolicy ? ['Restart=always', 'RestartSec=1'] : []),
    ];
    writeFileSync(file, ['[Service]', ...service, '[Install]', 'WantedBy=multi-user.target', ''].join('\n'));
    this.#systemctl('enable');
    this.world.defer(() => {
      this.#systemctl('disable', '--now', '--no-reload');
      spawnSync('systemctl', ['reset-failed', this.name]);
      rmSync(file);
    });
    return `systemctl start ${this.name}  # ${service.join('; ')}`;
  }

  override get pid(): number {
    return Number(this.#systemctl('show', '-P', 'MainPID'));
  }

  override async start(): Promise<this> {
    // As after a reboot, earlier starts don't count against the limit. The caller sees whether this one has worked.
    for (const verb of ['reset-failed', 'start']) spawnSync('systemctl', [verb, this.name]);
    return this;
  }

  override async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    const { pid } = this;
    if (signal === 'SIGKILL' && pid !== 0) {
      process.kill(pid, signal);
      await eventually('systemd sees the crash', () => this.pid !== pid);
    }
    this.#systemctl('stop');
  }

  override async ended(): Promise<null> {
    await eventually('systemd gives up', () => /^(failed|inactive)/.test(this.#systemctl('show', '-P', 'ActiveState')));
    return null;
  }

  #systemctl(...words: string[]): string {
    return this.world.run('systemctl', [...words, this.name]);
  }
}
