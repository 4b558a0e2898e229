import { readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { hasConsent } from '../../../common/consent.ts';
import { errors } from '../../../common/errors.ts';
import { nearestWord } from '../../../common/nearest-word.ts';
import { unifiedDiff } from '../../../common/text/diff.ts';
import { plural } from '../../../common/text/layout.ts';
import { loadConfig } from '../../../config/load.ts';
import {
  copyOf,
  type Deployment,
  deploymentOf,
  type Format,
  formats,
  planFiles,
  projectIn,
  renderChange,
  renderErrors,
  writeFiles,
} from '../../../stack/render/index.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { overlaid, readValues, takenOver } from './from.ts';
import type { options as known } from './options.ts';
import { asJson, type Planned, printed, summary } from './show.ts';

export async function runRender({ arguments: names, options }: Call<typeof known>, world: World): Promise<Outcome> {
  const chosen = [...new Set(names)].map(formatNamed);
  const project = resolve(world.folder, options.project ?? '.');
  const config = await loadConfig(project);
  const from = options.from === undefined ? null : await readValues(world.folder, options.from);
  const deployment = deploymentOf(overlaid(from?.settings ?? {}, config?.settings.stack ?? {}), projectIn(project));
  const taken = from === null ? '' : `\n${takenOver(from)}`;
  if (options.out === '-')
    return {
      status: 0,
      stdout: printed(chosen.map((format) => ({ format, rendered: format.render(deployment) }))),
      stderr: taken,
    };

  const folderOf = (format: Format): string => {
    if (options.out === undefined) return join(project, format.folder);
    // Formats have files of the same name.
    return resolve(world.folder, options.out, chosen.length > 1 ? format.name : '.');
  };
  const planned = await Promise.all(
    chosen.map((format) => plan(format, deployment, folderOf(format), world.folder, options.stopped === true)),
  );
  const edited = planned.flatMap(({ folder, files }) =>
    files.filter(({ state }) => state === 'edited').map((file) => ({ ...file, path: join(folder, file.path) })),
  );
  const diffs = edited
    .map(({ path, before, text }) => unifiedDiff({ file: path, before: before ?? '', after: text }))
    .join('\n');
  if (options['dry-run']) {
    if (options.json) return asJson(planned, false, from);
    return {
      status: 0,
      stdout: `${diffs}${planned.map((each) => summary(each, false)).join('\n')}\nNothing was written.\n${taken}`,
    };
  }
  const question = `${diffs}\nOverwrite ${plural(edited.length, 'file')} that you edited? A copy of each is kept.`;
  const refusal = renderErrors.edited({ files: edited.map(({ path }) => path) });
  if (edited.length > 0 && !(await hasConsent(question, options, refusal, world)))
    return { status: 0, stdout: 'Cancelled. Nothing was changed.\n' };
  for (const { folder, files } of planned) await writeFiles(resolve(world.folder, folder), files);
  if (options.json) return asJson(planned, true, from);
  const copies = edited.map(({ path }) => `Your version is in ${copyOf(path)}.\n`).join('');
  return { status: 0, stdout: `${planned.map((each) => summary(each, true)).join('\n')}${copies}${taken}` };
}

async function plan(
  format: Format,
  deployment: Deployment,
  folder: string,
  from: string,
  isStopped: boolean,
): Promise<Planned> {
  const existing = (path: string) => textOf(join(folder, path));
  const rendered = renderChange(format, deployment, existing, { isStopped });
  const certificates = (await format.certificates?.(deployment, existing)) ?? [];
  const shown = relative(from, folder) || '.';
  const next =
    format.folder === '.' ? rendered.next : rendered.next.map((command) => command.replaceAll(format.folder, shown));
  return {
    format,
    rendered: { ...rendered, next },
    folder: shown,
    files: await planFiles(folder, [...rendered.files, ...certificates]),
  };
}

/** Null where it can't be read: the plan says why. */
function textOf(file: string): string | null {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return null;
  }
}

function formatNamed(name: string): Format {
  const format = formats.find((each) => each.name === name);
  if (format !== undefined) return format;
  const names = formats.map((each) => each.name);
  const near = nearestWord(name, names, 2);
  throw errors.badValue({
    option: 'FORMAT',
    value: name,
    right: near === null ? `Formats: ${names.join(', ')}.` : `Did you mean ${near}?`,
  });
}
