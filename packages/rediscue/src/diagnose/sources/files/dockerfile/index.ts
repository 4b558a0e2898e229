import { basename, dirname } from 'node:path/posix';
import { isRemote } from '../compose/paths.ts';
import { makeProgram } from '../program.ts';
import type { DeclaredObject, Program, Reader, ReadingProblem } from '../reading.ts';
import { isRedisConf } from '../redis-conf/index.ts';
import { isDockerfile, programName, variantOf } from './names.ts';
import { readDockerfile } from './read.ts';
import { type Copy, type Stage, startedBy } from './stage.ts';

/** Dockerfiles and Containerfiles: what a container of the last stage is started with. */
export const dockerfileReader: Reader = {
  id: 'dockerfile',
  detect: isDockerfile,
  read(paths, files) {
    const programs: Program[] = [];
    const objects: DeclaredObject[] = [];
    const problems: ReadingProblem[] = [];
    for (const file of paths) {
      const text = files.text(file);
      const read = text === null ? null : readDockerfile(file, text);
      const last = read?.stages.at(-1);
      if (!read || !last) continue;
      problems.push(...read.problems);
      programs.push({
        ...programOf(file, files.name, last),
        taken: read.stages.flatMap(({ copies }) => fromContext(copies)),
      });
      for (const { place } of last.copies.filter(isServerFile))
        objects.push({ kind: 'dockerfile-copy', name: file, place, data: {} });
    }
    return { programs, objects, problems };
  },
};

function programOf(file: string, project: string, stage: Stage): Program {
  const variables = [...stage.env.values()];
  return makeProgram({
    name: programName(file, project),
    format: 'dockerfile',
    place: stage.place,
    group: file,
    runs: 'container',
    variant: variantOf(file),
    image: stage.image,
    folder: dirname(file),
    dockerfile: file,
    command: startedBy(stage),
    layers: variables.length > 0 ? [{ origin: { kind: 'entry', name: 'ENV', of: basename(file) }, variables }] : [],
    ports: [
      ...new Map(
        stage.exposed.map(({ value, place }) => [value, { inside: value, outside: null, address: null, place }]),
      ).values(),
    ],
    hostNetwork: false,
    mounts: stage.volumes.map(({ value, place }) => ({
      kind: 'volume',
      source: null,
      target: value,
      readOnly: false,
      place,
    })),
    copied: stage.copies.flatMap(({ isOfContext, sources, target }) =>
      isOfContext ? sources.map((source) => ({ source, target })) : [],
    ),
    healthCheck: stage.healthCheck,
    user: stage.user,
  });
}

const fromContext = (copies: readonly Copy[]): string[] =>
  copies.flatMap(({ isOfContext, sources }) => (isOfContext ? sources.filter((source) => !isRemote(source)) : []));

/** A server's configuration or ACL file, by the name of its source or its target. */
const isServerFile = ({ sources, target }: Copy): boolean =>
  [...sources, target].some((path) => isRedisConf(path) || /\.acl$/i.test(path));
