import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { posix } from 'node:path';
import type { Duplex } from 'node:stream';
import { serverImages } from '../../../common/redis/server-images.ts';
import { signalWithin } from '../../../common/time/deadline.ts';
import { until } from '../../../common/time/wait.ts';
import { asObject } from '../../../common/values/json.ts';
import { copyIn, copyOut } from '../../../diagnose/sources/probes/runtime/container-files.ts';
import type { ContainerAt } from '../../../diagnose/sources/probes/runtime/engine.ts';
import { callEngine, EngineUnavailable, getJson } from '../../../diagnose/sources/probes/runtime/engine-api.ts';
import { attach } from '../../../diagnose/sources/probes/runtime/engine-stream.ts';
import { forwardFrom, forwardTo } from '../../../diagnose/sources/probes/runtime/forward.ts';
import { frameReader } from '../../../diagnose/sources/probes/runtime/frames.ts';
import { engineAddresses } from '../../../diagnose/sources/probes/runtime/sockets.ts';
import { usableImage } from '../../../diagnose/sources/probes/runtime/usable-image.ts';
import { type Command, Connection, ConnectionLost, RedisError, type Reply } from '../../../redis/index.ts';
import type { ScratchServer } from '../../../redis/scratch-server.ts';
import { backupErrors } from '../errors.ts';
import { containerIn, modulesFile } from './image-program.ts';

const inside = '/rediscue-scratch';
const port = 6379;
const engineMs = 30_000;
const maxOutput = 8192;
const [waiting, exited] = ['rediscue: waiting\n', 'rediscue: exited\n'];

/** It exits when its input closes, and the engine then removes the container: also if this process is killed. */
const script = `exec 2>&1
server=$(command -v redis-server || command -v valkey-server) || { echo 'its image has no redis-server'; exit; }
{ command -v bash || command -v nc; } >/dev/null || { echo 'its image has neither bash nor nc'; exit; }
mkdir -p ${inside} && cd ${inside} || exit
for file in "\${server%/*}"/../lib/redis/modules/*.so ${serverImages.stack.modules}re[dj]*.so; do
  [ ! -f "$file" ] || echo "loadmodule $file"
done >${modulesFile}
printf '${waiting}'; read -r word || exit
{ "$server" scratch.conf </dev/null; printf '${exited}'; } &
read -r word`;

/**
 * A scratch server in a container of its own: with the image of another one, but without its volumes, and without a
 * network. Files and connections go through the engine. If that fails, it throws `backup/not-loadable`.
 */
export class ContainerServer implements AsyncDisposable {
  readonly #program: string;
  readonly #here: ScratchServer;
  readonly #signal: AbortSignal;
  readonly #password = randomBytes(24).toString('hex');
  #container: ContainerAt | null = null;
  #shell: Duplex | null = null;
  #connection: Connection | null = null;
  #output = '';

  /** `here` is never started. It has the folder on this machine. */
  constructor(program: string, here: ScratchServer, signal: AbortSignal) {
    this.#program = program;
    this.#here = here;
    this.#signal = signal;
  }

  get folder(): string {
    return this.#here.folder;
  }

  /** Starts it on a copy of the folder, and waits until it has loaded that. If it doesn't, `output` says why. */
  async start(configuration: string, withinMs: number): Promise<boolean> {
    const own = `bind 127.0.0.1\nport ${port}\nrequirepass ${this.#password}\n`;
    await writeFile(this.#here.configurationFile, own + configuration, { mode: 0o600 });
    await this.#run().catch(this.#failed);
    if (!(await this.#waitFor(async () => this.#output.includes(waiting), engineMs))) return false;
    await copyIn(this.#at, this.folder, inside, { uid: 0, gid: 0 }, this.#signal).catch(this.#failed);
    this.#shell?.write('start\n');
    return this.#waitFor(() => this.#isReady(), engineMs + withinMs);
  }

  /** Error replies are values. Throws ConnectionLost. */
  async call(command: Command, timeoutMs = engineMs): Promise<Reply> {
    if (this.#connection === null) throw new Error('the server was not started');
    return this.#connection.call(command, { timeoutMs, signal: this.#signal });
  }

  /** Copies a file of the server into the folder, if there is one. */
  async copyHere(name: string): Promise<void> {
    await copyOut(this.#at, posix.join(inside, name), this.folder, this.#signal).catch(this.#failed);
  }

  /** Leads the server's next connection to this loopback port to the same port of this machine. */
  async letReach(to: number): Promise<void> {
    await forwardFrom(this.#at, to, signalWithin(engineMs, this.#signal)).catch(this.#failed);
  }

  async output(): Promise<string> {
    return this.#output.replace(waiting, '').replace(exited, '');
  }

  /** Removes the container, also after Ctrl-C. The folder stays. */
  async end(): Promise<void> {
    this.#connection?.close();
    if (this.#container === null) return;
    const { address, id } = this.#container;
    this.#container = null;
    const removal = { method: 'DELETE', path: `/containers/${id}?force=1&v=1` } as const;
    // Podman would wait ten seconds for a shell that ignores SIGTERM.
    const kill = { method: 'POST', path: `/containers/${id}/kill` } as const;
    const signal = AbortSignal.timeout(engineMs);
    for (const each of [kill, removal]) await callEngine(address, each, signal).catch(() => undefined);
    this.#shell?.destroy();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.end();
    await this.#here[Symbol.asyncDispose]();
  }

  get #at(): ContainerAt {
    if (this.#container === null) throw new Error('the server was not started');
    return this.#container;
  }

  async #run(): Promise<void> {
    const { address, model } = await inspect(containerIn(this.#program) ?? '', signalWithin(engineMs, this.#signal));
    const { image, note } = await usableImage(address, model, signalWithin(engineMs, this.#signal));
    if (note !== null) this.#output = `${note}\n`;
    const id = `rediscue-scratch-${randomBytes(6).toString('hex')}`;
    this.#container = { address, id };
    const post = async (path: string, body?: object) => {
      // Ctrl-C has to wait: the engine would create the container after we have tried to remove it.
      const got = await callEngine(
        address,
        { method: 'POST', path, ...(body && { body }) },
        AbortSignal.timeout(engineMs),
      );
      if (got.status >= 300) throw new EngineUnavailable(`the engine answered ${got.body.toString().trim()}`);
    };
    await post(`/containers/create?name=${id}`, {
      Image: image,
      User: '0',
      Entrypoint: ['sh'],
      Cmd: ['-c', script],
      Healthcheck: { Test: ['NONE'] },
      OpenStdin: true,
      StdinOnce: true,
      AttachStdin: true,
      AttachStdout: true,
      // With the labels of an image that it has built, compose would take this one for the service.
      Labels: Object.fromEntries(Object.keys(asObject(asObject(model.Config).Labels)).map((label) => [label, ''])),
      HostConfig: { NetworkMode: 'none', AutoRemove: true, CgroupParent: asObject(model.HostConfig).CgroupParent },
    });
    const read = frameReader((_, bytes) => {
      this.#output = (this.#output + bytes.toString()).slice(-maxOutput);
    });
    this.#shell = await attach(address, `/containers/${id}/attach?stream=1&stdin=1&stdout=1&stderr=1`, engineMs);
    this.#shell.on('data', read).on('error', () => undefined);
    await post(`/containers/${id}/start`);
  }

  /** False as soon as the server or its container has exited. */
  async #waitFor(isDone: () => Promise<boolean>, ms: number): Promise<boolean> {
    const hasExited = () => !this.#shell?.readable || this.#output.includes(exited);
    return (
      (await until(async () => hasExited() || isDone(), ms, { signal: this.#signal, everyMs: 50 })) && !hasExited()
    );
  }

  async #isReady(): Promise<boolean> {
    try {
      if (this.#connection === null) {
        const forwarded = await forwardTo(this.#at, '127.0.0.1', port, signalWithin(engineMs, this.#signal));
        if (forwarded === null) return false;
        this.#connection = new Connection(connect(forwarded, '127.0.0.1'));
        await this.call(['AUTH', this.#password]);
      }
      const reply = await this.call(['PING']);
      return !(reply instanceof RedisError && reply.code === 'LOADING');
    } catch (error) {
      if (!(error instanceof ConnectionLost)) throw error;
      this.#connection?.close();
      this.#connection = null;
      return false;
    }
  }

  readonly #failed = (cause: unknown): never => {
    this.#signal.throwIfAborted();
    if (!(cause instanceof EngineUnavailable)) throw cause;
    throw backupErrors.notLoadable({ program: this.#program, why: cause.message }, { cause });
  };
}

async function inspect(name: string, signal: AbortSignal) {
  for (const address of (await engineAddresses(process.env)).found) {
    const found = await getJson(address, `/containers/${encodeURIComponent(name)}/json`, signal).catch(() => null);
    if (found !== null) return { address, model: asObject(found.value) };
  }
  throw new EngineUnavailable('no engine that answers has this container');
}
