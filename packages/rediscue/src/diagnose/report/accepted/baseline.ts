import { readFile } from 'node:fs/promises';
import { errors } from '../../../common/errors/errors.ts';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { writePrivately } from '../../../common/files/output-file.ts';
import { decodeText } from '../../../common/files/text-file.ts';
import { hideSecrets } from '../../../common/secrets/known-secrets.ts';
import { jsonText } from '../../../common/values/json.ts';
import type { Finding, Report } from '../contract.ts';
import { matchOldEntries, type OldEntry } from './old-baseline.ts';

/** Chooses the findings that a baseline accepts, by their keys. */
export type Baseline = (findings: readonly Finding[]) => ReadonlySet<string>;

/** Writes the keys of all findings, in an order that does not change from run to run. */
export async function writeBaseline(file: string, report: Report): Promise<void> {
  const findings = report.findings.map(({ key }) => key).toSorted();
  await writePrivately(file, jsonText({ schema: 2, findings }));
}

/** Throws `audit/bad-baseline` if the file isn't a baseline. */
export async function readBaseline(file: string): Promise<Baseline> {
  const { schema, findings } = await documentIn(file);
  if (schema === 1) return (present) => matchOldEntries(findings.filter(isOldEntry), present);
  const keys = new Set(findings.filter((each) => typeof each === 'string'));
  return (present) => matchKeys(keys, present);
}

function matchKeys(written: ReadonlySet<string>, present: readonly Finding[]): ReadonlySet<string> {
  // A baseline file has no secrets, so a key that contains one is compared in its masked form.
  const all = present.map(({ key }) => ({ key, shown: hideSecrets(key) }));
  const accepted = new Set(all.flatMap(({ key, shown }) => (written.has(shown) ? key : [])));
  const shownNow = new Set(all.map(({ shown }) => shown));
  // An earlier release made some keys of other parts. Which target a fault is about was the second one then, too.
  for (const old of [...written].filter((key) => !shownNow.has(key)).map((key) => key.split(' | '))) {
    const renamed = all.find(({ key, shown }) => {
      const [code, , target, ...more] = shown.split(' | ');
      const isOtherForm = more.length !== old.length - 3;
      return isOtherForm && !accepted.has(key) && code === old[0] && target !== undefined && target === old[2];
    });
    if (renamed) accepted.add(renamed.key);
  }
  return accepted;
}

async function documentIn(file: string): Promise<{ schema: 1 | 2; findings: readonly unknown[] }> {
  try {
    const document: unknown = JSON.parse(decodeText(await readFile(file)));
    const { schema, findings } = (document ?? {}) as { schema?: unknown; findings?: unknown };
    if ((schema !== 1 && schema !== 2) || !Array.isArray(findings))
      throw new SyntaxError('it has no `"schema"` of 1 or 2 with `findings`');
    return { schema, findings };
  } catch (error) {
    if (isSystemError(error)) throw errors.badBaseline({ file, why: reason(error) }, { cause: error });
    throw errors.badBaseline({ file, why: 'it was not written by `--write-baseline`' }, { cause: error });
  }
}

function isOldEntry(entry: unknown): entry is OldEntry {
  const { code, summary } = (entry ?? {}) as Partial<OldEntry>;
  return typeof code === 'string' && typeof summary === 'string';
}
