import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { parser as go } from '@lezer/go';
import { parser as java } from '@lezer/java';
import { parser as javascript } from '@lezer/javascript';
import { describe, expect, it } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import type { Stack, Topology } from '../stack.ts';
import { accessTo } from './access.ts';
import { cliScript } from './cli-script.ts';
import { environmentText } from './environment.ts';
import { recipes } from './index.ts';

const members = (name: string, first: number, count: number) =>
  Array.from({ length: count }, (_, index) => ({ name: `${name}-${index + 1}`, port: first + index }));

const stack = (topology: Topology, tls: boolean): Stack => ({
  schema: 1,
  id: 'a',
  topology,
  profile: 'balanced',
  server: 'redis-server',
  host: '127.0.0.1',
  tls,
  nodes: members('node', 6379, topology === 'standalone' ? 1 : 3),
  sentinels: topology === 'replicated' ? members('sentinel', 26379, 3) : [],
  primaries: topology === 'cluster' ? 3 : 1,
  quorum: topology === 'replicated' ? 2 : 0,
  machine: { memoryBytes: 0, cores: 0 },
  directives: {},
});

const cases = (['standalone', 'replicated', 'cluster'] as const).flatMap((topology) =>
  [false, true].map((tls) => ({ topology, tls })),
);

/** Makes a whole program of statements: the text up to `end` stays at the top, and the rest goes into a function. */
const inFunction = (code: string, end: string, before: string, after: string): string => {
  const at = code.indexOf(end) + end.length;
  return `${code.slice(0, at)}${before}\n${code.slice(at)}\n${after}`;
};
const languages: Record<string, { parser: typeof javascript; program: (code: string) => string }> = {
  'node-redis': { parser: javascript, program: (code) => code },
  ioredis: { parser: javascript, program: (code) => code },
  java: { parser: java, program: (code) => inFunction(code, '\n\n', 'class Main { void main() {', '} }') },
  go: { parser: go, program: (code) => `package main\n${inFunction(code, ')\n\n', 'func main() {', '}\n')}` },
};

const errorsIn = (parser: typeof javascript, text: string): string[] => {
  const found: string[] = [];
  parser.parse(text).iterate({
    enter: ({ type, from }) => void (type.isError && found.push(text.slice(Math.max(0, from - 30), from + 30))),
  });
  return found;
};

const pythonErrors = (code: string) =>
  spawnSync('python3', ['-c', 'import ast, sys; ast.parse(sys.stdin.read())'], { input: code, encoding: 'utf8' });
const hasPython = pythonErrors('').status === 0;

describe.each(cases)('a $topology stack, TLS $tls (R-STACK-14)', ({ topology, tls }) => {
  const access = accessTo(stack(topology, tls), '/home/me/my shop/.rediscue');

  it.each(Object.keys(languages))('has valid code for %s', (name) => {
    const code = recipes.find((recipe) => recipe.name === name)?.code(access) ?? '';
    const { parser, program } = languages[name] as (typeof languages)[string];
    expect(errorsIn(parser, program(code))).toEqual([]);
    for (const { port } of access.entryPoints) expect(code).toContain(String(port));
    expect(code.includes('REDIS_TLS_CA_FILE')).toBe(tls);
  });

  it.skipIf(!hasPython)('has valid code for python', () => {
    const code = recipes.find(({ name }) => name === 'python')?.code(access) ?? '';
    expect(pythonErrors(code)).toMatchObject({ status: 0, stderr: '' });
    for (const { port } of access.entryPoints) expect(code).toContain(String(port));
    expect(code.includes('REDIS_TLS_CA_FILE')).toBe(tls);
  });

  it('has a valid shell script, and commands that can be pasted into a shell', () => {
    const commands = recipes
      .filter(({ name }) => name === 'redis-cli' || name === 'container')
      .map(({ code }) => code(access));
    for (const text of [cliScript(access), ...commands])
      expect(spawnSync('sh', ['-n'], { input: text, encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
  });

  it('has its password in the environment file alone, in the form that every reader of such files knows', () => {
    const text = environmentText(access, 'S3cret');
    const variables = parseEnv(text);
    expect(variables).toMatchObject({ REDIS_USERNAME: 'app', REDIS_PASSWORD: 'S3cret', REDISCLI_AUTH: 'S3cret' });
    expect(variables.REDIS_TLS_CA_FILE).toBe(tls ? '/home/me/my shop/.rediscue/tls/ca.crt' : undefined);
    const bySh = spawnSync('sh', ['-c', 'set -a; eval "$(cat)"; env'], { input: text, encoding: 'utf8', env: {} });
    for (const [name, value] of Object.entries(variables)) expect(bySh.stdout).toContain(`${name}=${value}\n`);
    expect([cliScript(access), ...recipes.map(({ code }) => code(access))].join()).not.toContain('S3cret');
  });
});

it.each(['standalone', 'cluster'] as const)('the script of a %s stack reaches a busy server', async (topology) => {
  await using world = new World();
  const write = (name: string, text: string) => writeFileSync(join(world.folder, name), text, { mode: 0o700 });
  write('redis-cli', '#!/bin/sh\ncase "$*" in *"script kill") echo OK ;; *) echo BUSY ;; esac\n');
  write('connect.env', '');
  write('cli', cliScript(accessTo(stack(topology, false), world.folder)));
  const env = { PATH: `${world.folder}:${process.env.PATH}` };
  expect(spawnSync(join(world.folder, 'cli'), ['script', 'kill'], { env, encoding: 'utf8' }).stdout).toBe('OK\n');
});
