import { readdirSync } from 'node:fs';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { hooksFolder, type Mechanism } from './mechanism.ts';
import { withHook } from './stand-ins.ts';

export const pythonPackage = 'rediscue_hook';

/** Relative to the folder of the hooks. */
export function pythonFiles(): string[] {
  const modules = readdirSync(join(hooksFolder, pythonPackage)).filter((name) => name.endsWith('.py'));
  return ['sitecustomize.py', ...modules.map((name) => `${pythonPackage}/${name}`)];
}

/** Python imports `sitecustomize` at its start. Ours gets its own folder, so that it hides no module of the app. */
export const pythonHook: Mechanism = async (launch, context) => {
  const own = join(context.folder, 'python');
  await mkdir(join(own, pythonPackage), { recursive: true });
  for (const name of pythonFiles()) await copyFile(join(hooksFolder, name), join(own, name));
  // With a file in the place of that folder, Python writes no bytecode there.
  for (const folder of ['', pythonPackage]) await writeFile(join(own, folder, '__pycache__'), '');
  const programs = /^(?:python[\d.]*|uv|poetry|pipenv|pdm|pytest|celery|gunicorn|uvicorn|flask|fastapi|rq)$/;
  return withHook({ variable: 'PYTHONPATH', value: own, separator: delimiter, programs }, launch, context);
};
