import { basename, dirname } from 'node:path/posix';
import { dockerfileName } from '../../../../common/files/builds.ts';
import { anyPattern } from '../../../../common/values/any-pattern.ts';
import { isCopyName, isForeign, isTemplate, isTemplateName } from '../path-kinds.ts';

/** Endings of names that aren't Dockerfiles: documents, other languages, ignore lists. */
const others = anyPattern(
  /^(?:.*\.)?(?:md|txt|rst|html?|dockerignore|containerignore|j2|jinja2?|erb|ejs|hbs|mustache|in|m4|swp|tar|gz|lock)$/i,
  /^(?:.*\.)?(?:json|ya?ml|toml|sh|py|js|mjs|ts|go|rb|php|java|rs|c|h|cs|lua|vim|snap|patch|diff|svg|png)$/i,
);
/** Words that say what an image is for, not what is in it. */
const variants = anyPattern(
  /^(?:dev(?:el|elop|elopment)?|prod(?:uction)?|stag(?:e|ing)|test(?:s|ing)?|ci)$/i,
  /^(?:qa|uat|e2e|local|debug|preview|sandbox|integration)$/i,
);

/** `Dockerfile`, `api.Dockerfile`, `Dockerfile.dev`, `Containerfile`. */
export function isDockerfile(path: string): boolean {
  const match = dockerfileName.exec(basename(path));
  if (!match || isForeign(path) || isTemplate(path)) return false;
  return ![match[1], match[2]].some(
    (part) => part !== undefined && (others.test(part) || isTemplateName(part) || isCopyName(part)),
  );
}

/** The parts of the name before and after `Dockerfile`. */
function partsOf(path: string): string[] {
  const [, before, behind] = dockerfileName.exec(basename(path)) ?? [];
  return [before, behind].flatMap((part) => part?.split(/[.-]/) ?? []);
}

export const variantOf = (path: string): string | null => partsOf(path).find((part) => variants.test(part)) ?? null;

/** The name of the program that is built, from the file's name or its folder's. */
export function programName(path: string, project: string): string {
  const own = partsOf(path).filter((part) => !variants.test(part));
  const folder = dirname(path);
  if (own.length > 0) return own.join('-');
  return folder === '.' ? project : basename(folder);
}
