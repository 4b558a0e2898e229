import { gotGoodReply } from '../../../facts/apps/connection-state.ts';
import type { Facts, NotChecked } from '../../../facts/index.ts';
import { stopsProject } from '../../../facts/project/stops-project.ts';
import { isOfProject } from '../causes/cloud/cloud.ts';
import type { ProjectView } from '../causes/view.ts';
import { isSwitchedOff } from '../links/contact.ts';
import { wasLookedAt } from '../unusable.ts';

/** Things other than programs and targets that say something of a Redis, and that causes judge. */
const aboutRedis = ['redis-conf', 'managed-redis', 'off-switch', 'deployed-template'] as const;

/** Something was there to be judged. Where nothing was, that no fault was found means nothing. */
export function isJudged(project: ProjectView): boolean {
  if (project.look === 'files') return isAboutRedis(project);
  if (project.machine.get('observed')?.connections.some(gotGoodReply)) return true;
  const { instances, listings } = project.cloud;
  // A single described instance is the intended one. The only instance in an account's listing may be somebody else's.
  const isMeant = instances.length === 1 && !listings.some(({ kind }) => kind === 'instance');
  return (
    project.targets.some((target) => wasLookedAt(target) || isSwitchedOff(target)) ||
    isMeant ||
    instances.some((instance) => isOfProject(project, instance))
  );
}

const isAboutRedis = ({ targets, programs, objects }: ProjectView): boolean =>
  targets.length > 0 ||
  programs.some(({ kind }) => kind === 'redis' || kind === 'sentinel') ||
  aboutRedis.some((kind) => objects(kind).length > 0);

/** Advice for a project in which no file mentions Redis. */
export const nothingDeclared = (project: ProjectView, facts: Facts): NotChecked[] =>
  project.look === 'live' || isAboutRedis(project) || project.objects('refused-file').some(stopsProject)
    ? []
    : [
        {
          what: 'the connection to Redis',
          why:
            `${noneOf(facts)} the Redis that the application uses. ` +
            'Set REDIS_URL in .env, or run `rediscue init` and list it in rediscue.yaml. ' +
            'To check a server now, run `rediscue diagnose redis://127.0.0.1:6379`',
        },
      ];

/** An empty folder is often the wrong one. */
function noneOf({ filesRead: files, notChecked }: Facts): string {
  if (notChecked.length > 0) return 'no file that could be checked names';
  if (files === undefined) return 'no file here names';
  if (files === 0) return 'this folder has no file that could name';
  return files === 1 ? 'the only file here does not name' : `none of the ${files} files here names`;
}
