import { lstat, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { changeFile } from '../../../common/change-file.ts';
import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { writePrivately } from '../../../common/output-file.ts';
import { projectOf } from '../../../common/project-folder.ts';
import { plural } from '../../../common/text/layout.ts';
import { version } from '../../../common/version.ts';
import { configName, configNames } from '../../../config/load.ts';
import { writtenConfig } from '../../../config/write.ts';
import { isLive } from '../../../diagnose/is-live.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { findTargets } from './find-targets.ts';
import type { options as known } from './options.ts';

export async function runInit({ options }: Call<typeof known>, world: World): Promise<Outcome> {
  const project = await projectOf(options.dir, world);
  const there = await existing(project);
  const name = there ?? configName;
  const file = join(project, name);
  const isThere = there !== null;
  if (isThere && !options.force && !options['dry-run']) throw errors.configAlreadyThere({ file: name });
  const { filesIn, projectModel, readersFor } = await import('../../../diagnose/project.ts');
  const files = filesIn(project, { environment: world.environment });
  const model = projectModel(files, await readersFor(files.paths));
  const found = findTargets(model.targets, isLive);
  const text = writtenConfig(found, version);
  if (!options['dry-run']) await write(file, text);
  if (options.json) {
    const targets = found.targets.map(({ name, shown, declaredIn }) => ({ name, target: shown, declaredIn }));
    const document = {
      schema: 1,
      file,
      written: !options['dry-run'],
      overwritten: isThere && !options['dry-run'],
      targets,
      areComments: found.areComments,
      leftOut: found.leftOut,
      content: text,
    };
    return { status: 0, stdout: jsonText(document) };
  }
  if (options['dry-run']) return { status: 0, stdout: text };
  const what =
    found.targets.length === 0
      ? 'no Redis found'
      : `${plural(found.targets.length, 'target')}: ` +
        `${found.targets.map(({ name }) => name).join(', ')}${found.areComments ? '; commented out, because another setting is wrong' : ''}`;
  return { status: 0, stdout: `Wrote ${name} (${what})\nNow check your Redis: rediscue diagnose\n` };
}

/** The name of the file that is there. A broken link belongs to the person, too. */
async function existing(project: string): Promise<string | null> {
  for (const name of configNames) if (await lstat(join(project, name)).catch(() => null)) return name;
  return null;
}

/** A file that is there keeps its owner, its permissions and links to it. Throws `output/not-written`. */
async function write(file: string, text: string): Promise<void> {
  const existing = await readFile(file).catch(() => null);
  if (existing === null) return writePrivately(file, text);
  const why = changeFile(file, existing, Buffer.from(text));
  if (why !== null) throw errors.notWritten({ file: basename(file), why });
}
