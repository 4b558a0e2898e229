import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { RenderedFile } from '../format.ts';
import { type Job, type Step, workflowOf } from './checked.fixture.ts';

type Result = 'success' | 'failure' | 'skipped';
interface JobResult {
  result: Result;
  outputs: Record<string, string>;
  /** What its steps printed. */
  log: string;
}

const outside = {
  github: {
    workflow: 'Deliver',
    ref: 'refs/heads/main',
    event_name: 'push',
    repository: 'acme/shop',
    actor: 'maria',
    token: 'token-secret',
  },
  vars: { APP_URL: 'https://shop.example', VERCEL_ORG_ID: 'team_1', VERCEL_PROJECT_ID: 'prj_1' } as Record<
    string,
    string
  >,
  secrets: {
    KUBECONFIG_TEXT: 'kubeconfig-secret',
    VERCEL_TOKEN: 'vercel-secret',
    DEPLOY_KEY: 'key-secret',
    DEPLOY_WEBHOOK: 'https://chat.example/webhook-secret',
  } as Record<string, string>,
};

/**
 * Runs the `run:` steps of a rendered workflow like GitHub: in bash, in a folder with the rendered files. `docker`,
 * `kubectl`, `curl`, `sudo`, `npm` and `npx` are fakes that record their calls. `ssh` runs its commands in the folder
 * `server`.
 */
export class Runner {
  readonly folder = mkdtempSync(join(tmpdir(), 'rediscue-runner-'));
  readonly #jobs: Record<string, Job>;
  readonly #environment: Record<string, string>;
  readonly #ended: Record<string, JobResult> = {};

  constructor(files: readonly RenderedFile[], more: Readonly<Record<string, string>> = {}) {
    for (const { path, text, executable } of files) this.write(`.github/${path}`, text, executable);
    for (const [path, text] of Object.entries(more)) this.write(path, text);
    for (const [name, text] of Object.entries(standIns))
      this.write(`bin/${name}`, `#!/usr/bin/env bash\n${text}`, true);
    mkdirSync(join(this.folder, 'server'), { recursive: true });
    const { jobs, env } = workflowOf(files.find(({ path }) => path === 'workflows/deliver.yml')?.text ?? '');
    this.#jobs = jobs;
    this.#environment = env;
  }

  write(path: string, text: string, executable = false): void {
    mkdirSync(dirname(join(this.folder, path)), { recursive: true });
    writeFileSync(join(this.folder, path), text);
    if (executable) chmodSync(join(this.folder, path), 0o755);
  }

  read(path: string): string {
    return existsSync(join(this.folder, path)) ? readFileSync(join(this.folder, path), 'utf8') : '';
  }

  /** All recorded calls, one a line. */
  get calls(): string {
    return this.read('calls');
  }

  /** The result of a job that is not run here. */
  assume(job: string, result: Result, outputs: Record<string, string> = {}): void {
    this.#ended[job] = { result, outputs, log: '' };
  }

  /** `fail`: calls that match it fail. */
  run(name: string, fail?: RegExp): JobResult {
    const job = this.#jobs[name] as Job;
    const steps: Record<string, { outcome: Result; outputs: Record<string, string> }> = {};
    const ended: JobResult = { result: 'success', outputs: {}, log: '' };
    const shared: Record<string, string> = {};
    const contexts = () => ({
      ...outside,
      vars: {
        ...outside.vars,
        DEPLOY_HOST: 'deploy@shop.example',
        DEPLOY_KNOWN_HOSTS: 'shop.example key',
        DEPLOY_FOLDER: join(this.folder, 'server'),
      },
      needs: this.#ended,
      steps,
    });
    const filled = (values: Record<string, unknown> = {}) =>
      Object.fromEntries(Object.entries(values).map(([key, value]) => [key, fill(String(value), contexts())]));
    for (const [index, step] of job.steps.entries()) {
      const id = step.id ?? String(index);
      if (!isDue(step, ended.result, contexts())) {
        steps[id] = { outcome: 'skipped', outputs: {} };
        continue;
      }
      // Steps with `uses:` are not run.
      if (step.run === undefined) continue;
      const environment = { ...filled(this.#environment), ...filled(job.env), ...filled(step.env), ...shared };
      const { status, log, outputs } = this.#bash(step.run, environment, fail);
      Object.assign(shared, pairs(this.read('environment')));
      ended.log += log;
      steps[id] = { outcome: status === 0 ? 'success' : 'failure', outputs };
      if (status !== 0) ended.result = 'failure';
    }
    ended.outputs = filled(job.outputs);
    this.#ended[name] = ended;
    return ended;
  }

  #bash(script: string, environment: Record<string, string>, fail?: RegExp) {
    writeFileSync(join(this.folder, 'output'), '');
    const own = {
      PATH: `${join(this.folder, 'bin')}:${process.env.PATH}`,
      HOME: this.folder,
      RUNNER_TEMP: join(this.folder, 'temp'),
      GITHUB_ENV: join(this.folder, 'environment'),
      GITHUB_OUTPUT: join(this.folder, 'output'),
      GITHUB_STEP_SUMMARY: join(this.folder, 'summary'),
      GITHUB_SHA: '0123456789abcdef0123456789abcdef01234567',
      GITHUB_ACTOR: 'maria',
      GITHUB_SERVER_URL: 'https://github.com',
      GITHUB_REPOSITORY: 'acme/shop',
      GITHUB_RUN_ID: '42',
      GITHUB_RUN_ATTEMPT: '1',
      CALLS: join(this.folder, 'calls'),
      FAIL: fail?.source ?? '^$',
    };
    // As GitHub does without `shell:`.
    const { status, stdout, stderr } = spawnSync('bash', ['-e', '-c', script], {
      cwd: this.folder,
      env: { ...environment, ...own },
      encoding: 'utf8',
    });
    return { status, log: stdout + stderr, outputs: pairs(this.read('output')) };
  }

  [Symbol.dispose](): void {
    rmSync(this.folder, { recursive: true, force: true });
  }
}

const pairs = (text: string): Record<string, string> =>
  Object.fromEntries([...text.matchAll(/^(\w+)=(.*)$/gm)].map(([, name = '', value = '']) => [name, value]));

/** The few expressions that we render. They mean the same in JavaScript after their names are replaced by values. */
function evaluated(expression: string, contexts: object, result: Result = 'success'): unknown {
  const text = expression.replace(
    /\b(github|vars|secrets|needs|steps)((?:\.[\w-]+)+)/g,
    (_, context: string, path: string) => {
      const value = path
        .slice(1)
        .split('.')
        .reduce<unknown>(
          (at, name) => (at as Record<string, unknown> | undefined)?.[name],
          (contexts as Record<string, unknown>)[context],
        );
      return JSON.stringify(value ?? '');
    },
  );
  const status = {
    success: () => result === 'success',
    failure: () => result === 'failure',
    cancelled: () => false,
    always: () => true,
  };
  return new Function(...Object.keys(status), `return ${text}`)(...Object.values(status));
}

const fill = (text: string, contexts: object): string =>
  text.replace(/\$\{\{ (.*?) \}\}/g, (_, expression: string) => String(evaluated(expression, contexts)));

function isDue(step: Step, result: Result, contexts: object): boolean {
  const [, condition = 'success()'] = /^\$\{\{ (.*) \}\}$/.exec(step.if ?? '') ?? [];
  // An action uploads the coverage.
  if (condition.includes('hashFiles')) return false;
  const isOfStatus = /\b(success|failure|cancelled|always)\(\)/.test(condition);
  return Boolean(evaluated(isOfStatus ? condition : `success() && (${condition})`, contexts, result));
}

const noted = 'line="${0##*/} $*"; echo "${line//$\'\\n\'/ }" >> "$CALLS"\nif [[ $line =~ $FAIL ]]; then exit 1; fi\n';
const deployment = {
  spec: {
    template: {
      spec: {
        restartPolicy: 'Always',
        containers: [
          {
            name: 'shop',
            image: 'old',
            args: ['serve'],
            env: [{ name: 'DATABASE_URL', value: 'x' }],
            readinessProbe: {},
          },
          { name: 'proxy', image: 'proxy' },
        ],
      },
    },
  },
};
const standIns = {
  docker: `${noted}if [[ $line == *'config --services'* ]]; then printf 'shop-%s\\n' sentinel-1 postgres 1; fi`,
  sudo: `${noted}cat >> "$HOME/hosts"`,
  curl:
    `${noted}if [[ $line == *--config* ]]; then cat > "$HOME/curl-config"; for each; do [[ $each != @* ]] || cat ` +
    '"${each#@}" > "$HOME/message"; done; fi',
  kubectl: `${noted}case $line in
  *'get deployment/'*json) echo '${JSON.stringify(deployment)}' ;;
  *'get deployment/'*) printf 7 ;;
  *'get configmap'*) cat "$HOME/kept" 2>/dev/null || : ;;
  *'create configmap'*) file=\${line#*--from-file=}; cp "\${file%% *}" "$HOME/kept" ;;
  *'create --filename -') cat > "$HOME/created" ;;
esac`,
  npm: noted,
  npx: `${noted}case $3 in inspect) echo '{"id":"dpl_old"}' ;; deploy) echo https://new.example ;; esac`,
  ssh: `${noted}bash -c "\${!#}"`,
};
