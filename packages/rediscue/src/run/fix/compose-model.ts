import { posix } from 'node:path';
import { decodeText } from '../../common/text-file.ts';
import type { ProjectModel } from '../../diagnose/files/project/index.ts';
import type { Files, Program } from '../../diagnose/files/reading.ts';
import type { Edit } from '../../diagnose/fixes/action.ts';
import { edited } from '../../diagnose/fixes/edit.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import type { FilePlace } from '../../facts/index.ts';

/** A compose service that an edit changes. */
export interface ChangedService {
  program: Program;
  /** The lines of its variables, ports and commands that get another value. None if it only gets a new one. */
  places: FilePlace[];
  usesRedis(): boolean;
}

/** What the project's compose files make of an edit, with all that they include and extend. */
export interface ComposeModel {
  /** Whether any service has `network_mode: host`. */
  hasHostNetwork(): boolean;
  changedBy(edit: Edit): ChangedService[];
  /** The files of the compose projects that take variables from the edited env file. */
  filesUsing(edit: Edit): string[];
}

export const noServices: ComposeModel = { hasHostNetwork: () => false, changedBy: () => [], filesUsing: () => [] };

/** Reads the project in this folder as it was read for the report. An audit asks no engine. */
export async function composeModelIn(
  folder: string,
  environment: NonNullable<Files['environment']>,
  { look }: Pick<Report, 'look'>,
): Promise<ComposeModel> {
  const { filesAsStarted, filesIn } = await import('../../diagnose/project.ts');
  return composeModelOf(look === 'live' ? await filesAsStarted(folder, environment) : filesIn(folder, { environment }));
}

export async function composeModelOf(files: Files): Promise<ComposeModel> {
  const { projectModel, readersFor, readProject, subjectOf } = await import('../../diagnose/project.ts');
  const readers = await readersFor(files.paths);
  const compose = readers.find(({ id }) => id === 'compose');
  if (compose === undefined) return noServices;
  // The reader alone: a model of the project would search all of its code.
  const read = (from: Files) => readProject(from, [compose]);
  // Most edits need nothing of it.
  let unedited: ReturnType<typeof read> | undefined;
  const before = () => {
    unedited ??= read(files);
    return unedited;
  };
  // Code is read only if it matters which services use Redis.
  let whole: ProjectModel | undefined;
  const usesRedis = (subject: string) => {
    whole ??= projectModel(files, readers);
    return whole.targets.some(({ consumers }) => consumers.some(({ program }) => program === subject));
  };
  const changes = new Map<Edit, ChangedService[]>();
  const changedBy = (edit: Edit): ChangedService[] => {
    const known = changes.get(edit);
    if (known !== undefined || before().programs.length === 0) return known ?? [];
    const after = new Map(read(withEdit(files, edit)).programs.map((each) => [idOf(each), each]));
    const changed = before().programs.flatMap((each) => {
      const now = settingsOf(after.get(idOf(each)) ?? each);
      const places = [...settingsOf(each)].flatMap(([name, { value, place }]) =>
        JSON.stringify(value) === JSON.stringify(now.get(name)?.value) ? [] : [place],
      );
      const isSame = places.length === 0 && now.size === settingsOf(each).size;
      return isSame ? [] : [{ program: each, places, usesRedis: () => usesRedis(subjectOf(each)) }];
    });
    changes.set(edit, changed);
    return changed;
  };
  const filesUsing = (edit: Edit): string[] => {
    const groups = new Set(changedBy(edit).map(({ program }) => program.group));
    const isBeside = (file: string) => posix.join(posix.dirname(file), '.env') === edit.file;
    // Of a file that is only extended, the project uses only some services.
    const isWhole = (file: string) =>
      /compose(?:\.override)?\.ya?ml$/.test(file) || before().programs.some((program) => program.place.file === file);
    return before().objects.flatMap((object) =>
      object.kind === 'compose-project' && (groups.has(object.data.group) || isBeside(object.place.file))
        ? object.data.files.filter(isWhole)
        : [],
    );
  };
  const hasHostNetwork = () => before().programs.some((program) => program.hostNetwork);
  return { hasHostNetwork, changedBy, filesUsing };
}

const idOf = (program: Program): string => `${program.group} ${program.name} ${program.variant}`;

/** What a service really gets: of each variable, the value that wins. */
function settingsOf(program: Program): Map<string, { value: unknown; place: FilePlace }> {
  const settings = new Map<string, { value: unknown; place: FilePlace }>();
  for (const variable of program.layers.toReversed().flatMap(({ variables }) => variables))
    settings.set(`variable ${variable.name}`, variable);
  for (const [index, { place, ...value }] of program.ports.entries()) settings.set(`port ${index}`, { value, place });
  if (program.command) settings.set('command', program.command);
  if (program.healthCheck) settings.set('health check', program.healthCheck);
  return settings;
}

function withEdit(files: Files, edit: Edit): Files {
  const after = edited(files.bytes(edit.file) ?? Buffer.alloc(0), edit);
  if (typeof after === 'string') return files;
  const isEdited = (path: string) => posix.normalize(path) === posix.normalize(edit.file);
  return {
    ...files,
    text: (path) => (isEdited(path) ? decodeText(after).text : files.text(path)),
    bytes: (path) => (isEdited(path) ? after : files.bytes(path)),
  };
}
