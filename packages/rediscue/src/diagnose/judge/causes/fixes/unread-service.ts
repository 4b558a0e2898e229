import { dirname } from 'node:path/posix';
import type { EndpointView } from '../define.ts';
import { type Container, engine } from '../live/containers.ts';
import { isFileOf } from '../network/unapplied-port.ts';
import { type Action, fix, run, type Step } from './steps.ts';

/** A compose service that only the labels of its container show, as with a typed URL. */
interface UnreadService {
  name: string;
  /** Null if its files aren't here. */
  folder: string | null;
  /** Its files, for a sentence. */
  files: string;
  /** Applies them, from any folder. */
  up: Step | null;
}

/** Null if Compose didn't create the container, or if its files were read. */
export function unreadService(at: EndpointView, container: Container): UnreadService | null {
  const { service, project, createdFrom } = container;
  if (!service || !project || !createdFrom) return null;
  if (at.target.project.programs.some((each) => isFileOf(each, container))) return null;
  const { folder, files, envFiles, isElsewhere } = createdFrom;
  if (isElsewhere)
    return { name: service, folder: null, files: `the compose file of ${project} (in Portainer, its stack)`, up: null };
  const options = [
    ...(dirname(files[0] ?? '') === folder ? [] : ['--project-directory', folder]),
    ...files.flatMap((file) => ['-f', file]),
    ...envFiles.flatMap((file) => ['--env-file', file]),
  ];
  const up = run(
    engine(at),
    'compose',
    '-p',
    project,
    ...options,
    'up',
    '-d',
    '--force-recreate',
    '--no-deps',
    service,
  );
  return { name: service, folder, files: files.join(' or '), up };
}

/** `port` is an item of `ports`. */
export const publishInFile = ({ name, files, up }: UnreadService, port: string): Action =>
  fix(`In ${files}, set \`ports: ["${port}"]\` for \`${name}\`, and create its container again`, [up]);
