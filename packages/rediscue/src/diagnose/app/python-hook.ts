import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { hooksFolder, type Mechanism } from './mechanism.ts';
import { withHook } from './stand-ins.ts';

/** Python imports `sitecustomize` at its start. Ours gets its own folder, so that it hides no module of the app. */
export const pythonHook: Mechanism = async (launch, context) => {
  const own = join(context.folder, 'python');
  await mkdir(own);
  for (const name of ['sitecustomize.py', 'rediscue_hook.py']) await copyFile(join(hooksFolder, name), join(own, name));
  // With a file in the place of that folder, Python writes no bytecode there.
  await writeFile(join(own, '__pycache__'), '');
  const programs = /^(?:python[\d.]*|uv|poetry|pipenv|pdm|pytest|celery|gunicorn|uvicorn|flask|fastapi|rq)$/;
  return withHook({ variable: 'PYTHONPATH', value: own, separator: delimiter, programs }, launch, context);
};
