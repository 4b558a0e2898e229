import { spawnSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { maskText } from '../../../common/secrets/index.ts';
import { hideSecrets } from '../../../common/secrets/known-secrets.ts';

type Command = readonly [program: string, ...words: string[]];
type Environment = Readonly<Record<string, string | undefined>>;

/** Contents by their paths in the project. */
export type Inputs = ReadonlyMap<string, string | Buffer>;

/** The manifests, or a clause without secrets that says why there are none. */
export type Rendering = { output: string } | { why: string };

/** No cluster to ask, no plugin to run, and no protocol by which git could fetch. */
const offline = { KUBECONFIG: devNull, KUBERC: 'off', HELM_NO_PLUGINS: '1', GIT_ALLOW_PROTOCOL: 'none' };
const maxOutputBytes = 32 * 2 ** 20;

/** Runs Helm and kustomize on a private copy of their inputs, so that they see no other files and change none. */
export class Renderer {
  /** Of all runs together. */
  spentMs = 0;
  readonly #environment: Environment;
  readonly #limitMs: number;
  /** A project is read several times, and most readings have the same inputs. */
  readonly #results = new Map<string, Rendering>();

  constructor(environment: Environment, limitMs = 60_000) {
    this.#environment = environment;
    this.#limitMs = limitMs;
  }

  /** Runs the first of these commands whose program is installed. */
  render(commands: readonly [Command, ...Command[]], inputs: Inputs): Rendering {
    const key = JSON.stringify([commands, [...inputs].map(([path, content]) => [path, hash('sha256', content)])]);
    return this.#results.getOrInsertComputed(key, () => this.#renderTimed(commands, inputs));
  }

  #renderTimed(commands: readonly [Command, ...Command[]], inputs: Inputs): Rendering {
    const started = performance.now();
    try {
      return this.#renderCopy(commands, inputs);
    } catch (error) {
      if (!isSystemError(error)) throw error;
      return { why: `its files can't be copied to a temporary folder: ${reason(error)}` };
    } finally {
      this.spentMs += performance.now() - started;
    }
  }

  #renderCopy(commands: readonly [Command, ...Command[]], inputs: Inputs): Rendering {
    const missing = { why: `install \`${commands[0][0]}\` to render it` };
    if (!this.#environment.PATH) return missing;
    const tooSlow = { why: `rendering took more than ${this.#limitMs / 1000} s in this project` };
    const timeout = Math.ceil(this.#limitMs - this.spentMs);
    if (timeout <= 0) return tooSlow;
    const cwd = realpathSync(mkdtempSync(join(tmpdir(), 'rediscue-render-')));
    try {
      for (const [path, content] of inputs) {
        mkdirSync(dirname(join(cwd, path)), { recursive: true });
        writeFileSync(join(cwd, path), content);
      }
      const env = { ...this.#environment, ...offline };
      const options = { cwd, env, timeout, killSignal: 'SIGKILL', maxBuffer: maxOutputBytes } as const;
      for (const [program, ...words] of commands) {
        const { error, status, stdout, stderr } = spawnSync(program, words, { ...options, encoding: 'utf8' });
        const code = isSystemError(error) ? error.code : undefined;
        if (code === 'ENOENT') continue;
        if (code === 'ETIMEDOUT') return tooSlow;
        if (status === 0) return { output: stdout };
        return { why: `\`${program}\` can't render it: ${code ?? describeFailure(stderr, cwd)}` };
      }
      return missing;
    } finally {
      rmSync(cwd, { recursive: true, force: true });
    }
  }
}

/** The first line of the error. It ends before a dump of values, which may be those of a Secret. */
function describeFailure(stderr: string, folder: string): string {
  const line = /^error: (.*)/im.exec(stderr)?.[1] ?? stderr.trim().split('\n', 1)[0] ?? '';
  const short = line.replaceAll(folder + sep, '').replace(/(\{|map\[).*/, '…');
  return maskText(hideSecrets(short)) || 'it printed no reason';
}
