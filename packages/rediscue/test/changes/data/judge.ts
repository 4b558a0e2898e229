import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { openCopy } from '../copies.ts';
import { dataDifferences, summaryOf } from '../differences.ts';
import type { Items } from '../items.ts';
import type { Actors } from './actors.ts';
import { applyTraits } from './set-up.ts';

/** Compares acknowledged writes with plain reads. Of Rediscue's output, it uses only the names of copies. */
export class Judge {
  /** The data before the first command under test. */
  before: Items = new Map();
  readonly #actors: Actors;
  /** Where that command begins in the transcript. */
  #from = 0;

  constructor(actors: Actors) {
    this.#actors = actors;
  }

  /** Ends the set-up, and starts the app. */
  async begin(): Promise<void> {
    const { group, writer, shell } = this.#actors;
    await applyTraits(group);
    this.before = await group.read();
    shell.note('The set-up ends here.');
    this.#from = shell.transcript.length;
    writer.start();
  }

  get printed(): string {
    return this.#actors.shell.transcript.slice(this.#from);
  }

  /** Pauses the app, so that its list and the servers can be compared. */
  async read(): Promise<Items> {
    await this.#actors.writer.pause();
    return await this.#actors.group.read();
  }

  /** Nobody knows whether the app wrote a key before Rediscue did, or after. So its keys don't count here. */
  differences(wanted: Items, found: Items): string[] {
    const { sent } = this.#actors.writer;
    return summaryOf(dataDifferences(wanted, found).filter(({ name }) => !sent.has(name)));
  }

  expectData(claim: string, wanted: Items, found: Items): void {
    for (const line of this.differences(wanted, found))
      this.#actors.findings.add('false success', `${claim}, but: ${line}`);
  }

  /** Each earlier key and each acknowledged write has to be in `found`, or in a copy that the output names. */
  async expectNoLoss(found: Items, earlier = this.before): Promise<void> {
    const { writer, shell, findings } = this.#actors;
    if (shell.acceptsLoss) return;
    const lacks = (items: Items) => (item: [string, string]) =>
      !items.has(item[0]) || ![item[1], writer.sent.get(item[0])].includes(items.get(item[0]));
    let missing = [...new Map([...earlier, ...writer.acknowledged])].filter(lacks(found));
    for (const name of this.#namedCopies()) {
      if (missing.length === 0) return;
      missing = missing.filter(lacks(await this.open(name)));
    }
    const { writes = [], keys = [] } = Object.groupBy(missing, ([name]) =>
      writer.acknowledged.has(name) ? 'writes' : 'keys',
    );
    for (const [what, lost] of Object.entries({ 'earlier items': keys, 'acknowledged writes': writes }))
      if (lost.length > 0) findings.add('loss', `${lost.length} ${what} are nowhere, such as ${lost[0]?.[0]}`);
  }

  async expectService(): Promise<void> {
    const { group, writer, findings } = this.#actors;
    await writer.pause();
    if (!(await writer.canWrite(5000))) findings.add('outage', `The app can't write: ${writer.lastError}`);
    for (const { child, port } of group.servers)
      if (child?.exitCode !== null || child.signalCode !== null)
        findings.add('outage', `The server on port ${port} has crashed`);
    const failovers = await group.countOtherFailovers();
    if (failovers > 0) findings.add('caused failover', `${failovers} that nobody asked for`);
  }

  /** The IDs of the store's backups, the newest first. */
  get backups(): string[] {
    const store = join(this.#actors.shell.folder, 'redis-backups');
    const ids = existsSync(store) ? readdirSync(store).filter((name) => /^redis_\w+$/.test(name)) : [];
    return ids.toSorted((one, other) => other.slice(-23).localeCompare(one.slice(-23)));
  }

  /** The backups that a text names by their ID, or by its end. */
  backupsIn(text: string): string[] {
    return this.backups.filter((id) => text.includes(id.slice(-6)));
  }

  #namedCopies(): string[] {
    const paths = this.printed.match(/[^\s'"`(]*(?:\.(?:resp|rdb|aof)\b|before-[a-z]+-\d[\w-]+)/g) ?? [];
    const files = [...new Set(paths)].filter((path) => existsSync(resolve(this.#actors.shell.folder, path)));
    // The checker's own backup in the middle of a command is luck, and excuses nothing.
    const ofCommands = this.printed.replaceAll(/^\$ rediscue backup create '.*?^\[exit \d+\]$/gms, '');
    return [...this.backupsIn(ofCommands), ...files];
  }

  /** The data in a backup, a file or a folder. One that no server can load has none. */
  async open(name: string): Promise<Items> {
    const { group, shell } = this.#actors;
    const place = { folder: shell.folder, options: group.trial, startAgain: group.startAgain.bind(group) };
    return await openCopy(place, name).catch((error: unknown) => {
      shell.note(`${name} can't be opened: ${String(error).slice(0, 300)}`);
      return new Map();
    });
  }
}
