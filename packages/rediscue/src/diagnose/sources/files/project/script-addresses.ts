import { basename, dirname } from 'node:path/posix';
import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import { linesOf } from '../lines.ts';
import type { Files, Program } from '../reading.ts';
import { isWithin } from './app-root.ts';
import { kindOfProgram } from './kind-of-program.ts';
import { subjectOf } from './program-fact.ts';

/** `redis-cli -h cache`; `wait-for-it.sh cache:6379`, `nc -z cache 6379`, `dockerize -wait tcp://cache:6379`. */
const calls = new RegExp(
  String.raw`\b(?:redis|valkey)-cli(?:\s+-[\w-]+(?:\s+[\w./][\w./-]*)?)*?\s+-h\s+["']?([a-z][\w.-]*)|` +
    String.raw`(?:\b(?:wait-for[\w.-]*|nc)(?:\s+-\w+)*\s+|\btcp://)([a-z][\w.-]*)[: ]6379\b`,
  'gi',
);

interface Script {
  text: string;
  placeAt(offset: number): FilePlace;
}

/** The hosts of a Redis that containers of compose name in their commands and start scripts. */
export function scriptAddresses(programs: readonly Program[], files: Files): ObjectOf<'script-address'>[] {
  const images = programs.filter(({ format }) => format === 'dockerfile');
  return programs
    .filter((program) => program.format === 'compose' && kindOfProgram(program) === 'application')
    .flatMap((program) => {
      const image = images.find(({ place }) => place.file === program.dockerfile);
      const data = { program: subjectOf(program) };
      return scriptsOf(program, image, files).flatMap(({ text, placeAt }) =>
        [...text.matchAll(calls)]
          .filter(({ index }) => !/^\s*#/.test(text.slice(text.lastIndexOf('\n', index) + 1, index + 1)))
          .map(({ 1: asked, 2: awaited = '', index }) => ({
            kind: 'script-address' as const,
            name: asked ?? awaited,
            place: placeAt(index),
            data,
          })),
      );
    });
}

/** A container's command, and the project's scripts that it names. */
function scriptsOf(program: Program, image: Program | undefined, { paths, text }: Files): Script[] {
  const { command, folder } = program;
  const words = [command, image?.command].flatMap((each) => each?.value ?? []).flatMap((word) => word.split(/\s+/));
  const names = new Set(words.filter((word) => /\.sh$|\//.test(word)).map((word) => basename(word)));
  const isScript = (path: string) =>
    names.has(basename(path)) &&
    isWithin(path, folder ?? dirname(program.place.file)) &&
    (path.endsWith('.sh') || /^#!.*sh\b/.test(text(path) ?? ''));
  const scripts = paths.filter(isScript).map((path): Script => {
    const own = text(path) ?? '';
    return { text: own, placeAt: linesOf(path, own).at };
  });
  return command === null ? scripts : [{ text: command.value.join(' '), placeAt: () => command.place }, ...scripts];
}
