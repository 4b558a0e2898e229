import type { Facts } from '../facts/index.ts';
import type { Report } from './report/contract.ts';

/** Judges the files of a project alone: nothing is contacted. Throws when the folder cannot be read. */
export async function audit(
  project: string,
  environment: Readonly<Record<string, string | undefined>>,
): Promise<{ report: Report; facts: Facts; keepingApart(keys: ReadonlySet<string>): Report }> {
  const started = performance.now();
  const [{ factsOfFiles, filesIn, withLeftOut }, { verdictOn }] = await Promise.all([
    import('./targets/project/model.ts'),
    import('./verdict.ts'),
  ]);
  const files = filesIn(project, { environment });
  const facts = await factsOfFiles(files);
  facts.notChecked = withLeftOut(facts.notChecked, files);
  facts.isCutShort ||= files.leftOut.length > 0;
  const keepingApart = (keys?: ReadonlySet<string>) =>
    verdictOn(facts, performance.now() - started, (file) => files.bytes(file), keys);
  return { report: keepingApart(), facts, keepingApart };
}
