import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { errors } from '../common/errors/errors.ts';
import { decodeText } from '../common/files/text-file.ts';
import { rememberSecretsIn } from '../common/secrets/known-secrets.ts';
import type { Config } from './read.ts';
import { type Variables, variablesOf } from './variables.ts';

export const configName = 'rediscue.yaml';
/** The first that is there counts. */
export const configNames = [configName, 'rediscue.yml'];

/** The project's rediscue.yaml; null where there is none. Throws `config/…` where it cannot be used. */
export async function loadConfig(project: string): Promise<Config | null> {
  const found = await configFile(project);
  if (found === null) return null;
  const { readConfig } = await import('./read.ts');
  let read: Variables | undefined;
  const variables = () => {
    read ??= variablesOf(project, process.env);
    return read;
  };
  return readConfig(found.text, found.file, { folder: project, variables });
}

/** Its text, unchecked. Secrets in it are remembered as such. */
export async function configFile(project: string): Promise<{ file: string; text: string } | null> {
  for (const file of configNames)
    try {
      const text = decodeText(await readFile(join(project, file)));
      rememberSecretsIn(text);
      return { file, text };
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'ENOENT' || code === 'ENOTDIR') continue;
      throw errors.configUnreadable({ file, why: code ?? "it can't be read" }, { cause: error });
    }
  return null;
}
