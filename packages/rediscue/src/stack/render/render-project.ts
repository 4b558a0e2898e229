import { readFile } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { hasConsent, type Questions } from '../../common/command/consent.ts';
import type { Context } from '../../common/command/context.ts';
import { decodeText } from '../../common/files/text-file.ts';
import { quoted } from '../../common/text/quoted.ts';
import { loadConfig } from '../../config/load.ts';
import type { StackSettings } from '../../config/schema/index.ts';
import { earlierStacks, readerIn } from './earlier-stacks.ts';
import {
  type ConvertedValues,
  type Deployment,
  deploymentOf,
  type Format,
  type PlannedFile,
  planFiles,
  projectIn,
  type RenderResult,
  renderChange,
  renderClone,
  renderErrors,
  stackFromValues,
  writeFiles,
} from './index.ts';

interface DeploymentRequest {
  /** Default: the current folder. */
  project?: string | undefined;
  /** The values file of a Helm chart, for what rediscue.yaml doesn't say. */
  from?: string | undefined;
  formats: readonly Format[];
  /** Default: each format's own folder in the project. */
  out?: string | undefined;
}

/** It asks before it overwrites files that a person has edited. */
interface RenderRequest extends DeploymentRequest, Questions<readonly PlannedFile[]> {
  /** The servers that the files describe are stopped. */
  isStopped?: boolean;
  dryRun?: boolean;
  yes?: boolean;
}

/** A format with what rendering does to the files of its folder. */
export interface Planned {
  format: Format;
  rendered: RenderResult;
  /** As a person names it from where they are. */
  folder: string;
  files: readonly PlannedFile[];
}

export async function projectDeployment(request: DeploymentRequest, context: Context) {
  const { formats: chosen, out } = request;
  const project = resolve(context.folder, request.project ?? '.');
  const config = await loadConfig(project);
  const from = request.from === undefined ? null : await readValues(context.folder, request.from);
  const { stack, watch } = config?.settings ?? {};
  const described = deploymentOf(overlaid(from?.settings ?? {}, stack ?? {}), projectIn(project), watch?.applications);
  const folderOf = (format: Format): string => {
    if (out === undefined) return join(project, format.folder);
    // Formats have files of the same name.
    return resolve(context.folder, out, chosen.length > 1 ? format.name : '.');
  };
  const earlier = earlierStacks(
    project,
    described,
    stack,
    chosen.map((format) => ({ format, folder: folderOf(format) })),
  );
  return { project, from, folderOf, ...earlier };
}

/** `rediscue render` */
export async function renderProject(request: RenderRequest, context: Context) {
  const { formats: chosen, isStopped = false } = request;
  const { from, folderOf, deploymentFor, hintsFor } = await projectDeployment(request, context);
  const planned = await Promise.all(
    chosen.map(async (format): Promise<Planned> => {
      const each = await plan(format, deploymentFor(format), folderOf(format), context, isStopped);
      return { ...each, rendered: { ...each.rendered, byHand: [...each.rendered.byHand, ...hintsFor(format)] } };
    }),
  );
  const edited = planned.flatMap(({ folder, files }) =>
    files.filter(({ state }) => state === 'edited').map((file) => ({ ...file, path: join(folder, file.path) })),
  );
  const refusal = renderErrors.edited({ files: edited.map(({ path }) => path) });
  const written = !request.dryRun && (edited.length === 0 || (await hasConsent(edited, request, refusal, request)));
  if (written) for (const { folder, files } of planned) await writeFiles(resolve(context.folder, folder), files);
  const formats = planned.map(({ format, folder, files, rendered }) => ({
    format: format.name,
    folder,
    files: files.filter(({ unlisted }) => !unlisted).map(({ path, state }) => ({ path, state })),
    byHand: rendered.byHand,
    next: rendered.next,
  }));
  return { document: { schema: 1, written, formats, ...(from !== null && { from }) }, planned, edited };
}

async function plan(
  format: Format,
  deployment: Deployment,
  folder: string,
  context: Context,
  isStopped: boolean,
): Promise<Planned> {
  const existing = readerIn(folder);
  let rendered = renderChange(format, deployment, existing, { isStopped });
  if (rendered.lacksSecrets && (await format.stack?.isNewHere?.(deployment, context)))
    rendered = renderClone(format, deployment, existing);
  const certificates = rendered.lacksSecrets ? [] : ((await format.certificates?.(deployment, existing)) ?? []);
  const shown = relative(context.folder, folder) || '.';
  const inFolder = (texts: readonly string[]) =>
    format.folder === '.' ? texts : texts.map((text) => text.replaceAll(format.folder, () => quoted(shown)));
  return {
    format,
    rendered: { ...rendered, byHand: inFolder(rendered.byHand), next: inFolder(rendered.next) },
    folder: shown,
    files: await planFiles(folder, [...rendered.files, ...certificates]),
  };
}

async function readValues(folder: string, file: string): Promise<ConvertedValues> {
  const content = await readFile(resolve(folder, file)).catch((error: NodeJS.ErrnoException) => {
    throw renderErrors.unreadable(
      { file, why: error.code === 'ENOENT' ? "the file doesn't exist" : (error.code ?? 'unknown reason') },
      { cause: error },
    );
  });
  return stackFromValues(file, decodeText(content));
}

/** What a person has described wins, setting by setting. */
const overlaid = (from: StackSettings, own: StackSettings): StackSettings => ({
  // The chart's numbers of servers and Sentinels only fit its own topology.
  ...((own.topology ?? from.topology) === from.topology ? from : from.tls && { tls: true }),
  ...own,
  ...(from.directives === undefined ? {} : { directives: { ...from.directives, ...own.directives } }),
  ...(from.deploy === undefined ? {} : { deploy: { ...from.deploy, ...own.deploy } }),
});
