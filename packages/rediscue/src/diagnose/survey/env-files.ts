import { statSync } from 'node:fs';
import { join } from 'node:path';
import { namesIn, readProc } from '../../common/os/proc.ts';
import { readEnvironmentFile } from '../files/systemd/environment-file.ts';
import { ifThere } from '../probes/app/usual-logs.ts';
import { secretsOf } from '../probes/runtime/service-logs.ts';

const maxBytes = 256 * 1024;

/** The variables that an app may load by itself, as `NAME=value`. No system shows those. */
export const envFileLines = (folder: string | null): string[] =>
  (folder === null ? [] : (namesIn(folder) ?? []))
    .filter((name) => /^\.env(?:\.|$)/.test(name) && !/example|sample|template|dist/.test(name))
    .map((name) => join(folder ?? '', name))
    .filter((file) => ifThere(() => [statSync(file)]).some((status) => status.isFile() && status.size <= maxBytes))
    .flatMap((file) => readEnvironmentFile(file, (readProc(file) ?? '').replace(/^export /gm, '')))
    .map(({ name, value }) => `${name}=${value ?? ''}`);

/** The values of secret variables, and the passwords in URLs. */
export const secretsIn = (lines: readonly string[]): string[] => [
  ...secretsOf(lines),
  ...lines.flatMap((line) => /:\/\/[^:/@]*:(.+)@/.exec(line)?.[1] ?? []),
];
