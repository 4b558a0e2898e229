import type { Report } from '../report/contract.ts';
import { filesOf } from '../sources/files/files.fixture.ts';
import { factsOfFiles } from '../targets/project/model.ts';
import { verdictOn } from '../verdict.ts';
import { causes } from './causes/generated/index.ts';
import { detectAll } from './findings.ts';
import { projectView } from './view.ts';

/** `code file:line summary` of what causes with these codes find in a project's files. */
export const foundInFiles = async (texts: Record<string, string>, codes: RegExp): Promise<string[]> =>
  (await findingsInFiles(texts, codes)).map(({ cause, found: { where = [], summary } }) => {
    const [place] = where;
    return `${cause.code} ${place?.file}:${place?.line} ${summary}`;
  });

/** The whole report of `audit`. */
export const auditOf = async (texts: Record<string, string>): Promise<Report> =>
  verdictOn(await factsOfFiles(filesOf(texts)), 0);

/** What they find, with its remedies. */
export async function findingsInFiles(texts: Record<string, string>, codes: RegExp) {
  const facts = await factsOfFiles(filesOf(texts));
  const { findings } = detectAll(
    facts,
    projectView(facts),
    causes.filter(({ code }) => codes.test(code)),
  );
  return findings;
}
