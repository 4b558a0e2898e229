import { readFile } from 'node:fs/promises';
import { relative, resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { errors } from '../../../common/errors/errors.ts';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { decodeText } from '../../../common/files/text-file.ts';
import { withSlashes } from '../../../common/os/windows.ts';
import type { CloudFact } from '../../../facts/index.ts';
import type { Answer } from './facts/index.ts';

/** More than any account has to say of its Redis. */
const maxBytes = 64 * 1024 * 1024;

/**
 * Reads providers' documents from these files; `-` is standard input. The providers' live answers win where both
 * describe the same resource. Throws `cloud/facts-unreadable`, `cloud/facts-invalid`.
 */
export async function readCloud(files: readonly string[], folder: string): Promise<JoinAnswers> {
  const { readCloudFacts } = await import('./facts/index.ts');
  const { badValues } = await import('../files/project/bad-values.ts');
  const sources: Parameters<typeof readCloudFacts>[0][number][] = [];
  for (const file of new Set(files)) {
    const name = file === '-' ? 'standard input' : shown(file, folder);
    sources.push({ file: name, text: await read(file, name, folder) });
  }
  return (answers) =>
    readCloudFacts(
      sources,
      (file, fault) =>
        errors.cloudFactsInvalid({ place: { file, line: fault.line }, why: fault.message }, { cause: fault }),
      answers,
      badValues,
    );
}

type JoinAnswers = (answers: readonly Answer[]) => CloudFact;

async function read(file: string, name: string, folder: string): Promise<string> {
  let content: string;
  try {
    content = decodeText(await (file === '-' ? buffer(process.stdin) : readFile(resolve(folder, file))));
  } catch (error) {
    if (!isSystemError(error)) throw error;
    throw errors.cloudFactsUnreadable({ file: name, why: reason(error) }, { cause: error });
  }
  if (content.length > maxBytes) throw errors.cloudFactsUnreadable({ file: name, why: 'it is larger than 64 MiB' });
  return content;
}

/** Below the current folder as a person writes it. */
function shown(file: string, folder: string): string {
  const path = withSlashes(relative(folder, resolve(folder, file)));
  return path.startsWith('..') ? file : path;
}
