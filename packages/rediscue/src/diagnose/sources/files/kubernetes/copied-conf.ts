import { basename, join, relative } from 'node:path/posix';
import type { Program } from '../reading.ts';
import { serverCommand } from '../redis-conf/server-arguments.ts';
import { callsOf, copyIn, literalOf } from '../shell/index.ts';
import type { Lookup } from './lookup.ts';
import type { WorkloadPrograms } from './reach.ts';
import { at, itemsAt, textAt } from './tree.ts';

/** Commands that leave the content of files as it is. */
const harmless = /^(?:set|mkdir|chown|chmod|echo|ls|sysctl)$/;

/** Gives servers the configuration that an init container copies from a ConfigMap, unless it may change it too. */
export function followCopiedConf({ workload, containers }: WorkloadPrograms, look: Lookup): void {
  const programs = containers.map(({ program }) => program);
  /** Containers may mount one volume at different paths. */
  const locate = ({ name }: Program, path: string) =>
    itemsAt(workload.containers.find(({ program }) => program === name)?.node, 'volumeMounts')
      .map((mount) => ({ mount, rest: relative(textAt(mount, 'mountPath') ?? '/', join('/', path)) }))
      .filter(({ rest }) => !rest.startsWith('..'))
      .toSorted((a, b) => a.rest.length - b.rest.length)
      .map(({ mount, rest }) => ({ volume: textAt(mount, 'name'), path: join(textAt(mount, 'subPath') ?? '', rest) }))
      .at(0);
  const steps = programs.filter(({ isInit }) => isInit).flatMap(stepsOf);
  for (const server of steps.length > 0 ? programs : []) {
    const { file } = serverCommand(server);
    const wanted = file === null ? undefined : locate(server, file);
    if (wanted === undefined) continue;
    const last = steps.findLast(({ program, copy }) => {
      const to = copy && locate(program, copy.target);
      return (
        to?.volume === wanted.volume && [to.path, join(to.path, basename(copy?.source ?? ''))].includes(wanted.path)
      );
    });
    if (!last?.copy) continue;
    const from = locate(last.program, last.copy.source);
    const volume = itemsAt(workload.spec, 'volumes').find((each) => textAt(each, 'name') === from?.volume);
    const configMap = textAt(volume, 'configMap', 'name');
    const item = itemsAt(at(volume, 'configMap'), 'items').find((each) => textAt(each, 'path') === from?.path);
    if (from && configMap !== null && steps.every(({ isPlain }) => isPlain))
      server.copiedConf = { configMap, key: textAt(item, 'key') ?? from.path };
    else
      look.problem(last.program.place, `${last.program.name} writes ${file} at the start, so its settings are unknown`);
  }
}

function stepsOf(program: Program) {
  const given = program.command?.value ?? [];
  const calls = /^-\w*c\w*$/.test(given[1] ?? '')
    ? callsOf(given[2] ?? '').map(({ words, command: { redirects, depth } }) => ({
        words: words.map(literalOf),
        isSimple: redirects.length === 0 && depth === 0,
      }))
    : [{ words: given, isSimple: true }];
  return calls.map(({ words, isSimple }) => {
    const copy = copyIn(words);
    return { program, copy, isPlain: isSimple && (copy !== null || harmless.test(words[0] ?? '')) };
  });
}
