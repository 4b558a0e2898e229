import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const source = join(import.meta.dirname, '../../packages/rediscue/src');

/** `diagnose/judge/causes/` and `stack/render/` only write such paths, into printed fixes and into files for Linux. */
const mayNamePaths = /^(common\/os|diagnose\/judge\/causes|stack\/render)\/|\.(test|fixture)\.ts$/;
const isComment = (line: string): boolean => /^\s*(\/\/|\/?\*)/.test(line);

test('only common/os names /proc and /sys, which macOS lacks', () => {
  const files = globSync('**/*.ts', { cwd: source }).filter((file) => !mayNamePaths.test(file));
  expect(files.length).toBeGreaterThan(100);
  const found = files.flatMap((file) =>
    readFileSync(join(source, file), 'utf8')
      .split('\n')
      .filter((line) => !isComment(line) && /['"`]\/(proc|sys)['"`/]/.test(line))
      .map((line) => `${file}: ${line.trim()}`),
  );
  expect(found).toEqual([]);
});

/** Loads the modules in its arguments, and prints what they asked of the system meanwhile. */
const loader = `
const asked = [];
const spy = (module, pattern, isOfSystem) => {
  for (const name of Object.keys(module).filter((each) => pattern.test(each))) {
    const real = module[name];
    module[name] = (...args) => (isOfSystem(args[0]) && asked.push(name + ' ' + args[0]), real(...args));
  }
};
const fs = require('node:fs');
for (const module of [fs, fs.promises])
  spy(module, /^(read(File|dir|link)|open|stat|exists|access)(Sync)?$/, (path) => /^.(proc|sys)(.|$)/.test(path));
spy(require('node:child_process'), /^(spawn|exec)/, () => true);
spy(require('node:os'), /^(cpus|freemem|totalmem|loadavg|networkInterfaces|uptime|userInfo)$/, () => true);
require('node:module').syncBuiltinESMExports();
Promise.all(process.argv.slice(1).map((file) => import(file))).then(() => console.log(JSON.stringify(asked)));`;

test('no module asks the system anything while it loads', () => {
  // These are programs, which begin their work when they are loaded.
  const isProgram = /(^|\/)(main|guard|inside)\.ts$/;
  const files = globSync('**/*.ts', { cwd: source })
    .filter((file) => !isProgram.test(file) && !/\.(test|fixture)\.ts$/.test(file))
    .map((file) => join(source, file))
    .filter((file) => /\/os\/[\w-]+\.ts'|'node:os'/.test(readFileSync(file, 'utf8')));
  expect(files.length).toBeGreaterThan(30);
  const options = ['--input-type=commonjs', '-e', loader];
  expect(JSON.parse(execFileSync(process.execPath, [...options, ...files], { encoding: 'utf8' }))).toEqual([]);
});
