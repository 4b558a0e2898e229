import { existsSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { ProgramFact } from '../facts/index.ts';
import { isFrom, originOf, realFolder } from '../redis/target/compose-origin.ts';
import { composeOptions } from './files/compose/options.ts';
import type { Engine } from './probes/runtime/engine.ts';

/** A compose service with the project name and the files that its containers were really created from. */
export function asStarted(
  fact: ProgramFact,
  engines: readonly Pick<Engine, 'listed' | 'runtime'>[],
  root: string,
): ProgramFact {
  const { compose } = fact;
  if (compose === undefined) return fact;
  const own = originOf(fact.group, root);
  const top = realFolder(root);
  const candidates = engines.flatMap(({ listed, runtime }) =>
    listed.flatMap(({ call, service, state }) => {
      if (call?.origin.project == null || !isFrom(call.origin, own)) return [];
      const folder = call.origin.folder ?? own.folder;
      const shown = (file: string) => relative(top, join(realFolder(dirname(resolve(folder, file))), basename(file)));
      const exists = (file: string) => existsSync(join(top, file));
      const labelled = call.files.map(shown).filter(exists);
      // The files may have been renamed since.
      const files = labelled.length > 0 ? labelled : compose.files;
      const [isUp, isSame] = [state === 'running' || state === 'restarting', service === fact.name];
      // The folder may have another project, such as one for tests.
      const fits =
        fact.variant === null
          ? files[0] === compose.files[0] || (isUp && isSame)
          : compose.files.every((file) => files.includes(file));
      const name = call.origin.project;
      const rank = 4 * Number(isUp) + 2 * Number(name === own.name) + Number(isSame);
      const envFiles = call.envFiles.map(shown).filter(exists).toReversed();
      return fits ? [{ name, files, envFiles, folder, runtime, isSame, rank }] : [];
    }),
  );
  const [best] = candidates.toSorted((a, b) => b.rank - a.rank);
  if (best === undefined) return fact;
  const { name, files, envFiles, folder, runtime } = best;
  const hasSameFiles = files.join() === compose.files.join() && folder === own.folder;
  const options = composeOptions({
    paths: files,
    folder: relative(top, folder) || '.',
    envFiles,
    isFound: hasSameFiles && !compose.options.includes('-f'),
    ...((name !== compose.name || !hasSameFiles || compose.options.includes('-p')) && { project: name }),
  });
  const isCreated = candidates.some((each) => each.isSame && each.name === name);
  return { ...fact, compose: { name, files, options }, ...(isCreated && { createdIn: runtime }) };
}
