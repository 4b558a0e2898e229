import { signalWithin } from '../../common/deadline.ts';
import type { Fact, Facts } from '../../facts/index.ts';
import type { RunningAppsFact } from '../../facts/running-apps.ts';
import type { DiagnoseRequest } from '../request.ts';
import { type Candidate, type Candidates, candidatesIn } from '../sources/probes/running/find.ts';
import type { ChosenTargets } from '../targets/index.ts';
import { compare, targetsIn } from './running-compare.ts';

/** Begins to check the apps that already run. A named process is followed for its window first. */
export async function findRunningApps(request: DiagnoseRequest, signal: AbortSignal) {
  const { project, budgetMs, process: named } = request;
  const deadline = signalWithin(budgetMs + (named?.windowMs ?? 0), signal);
  // `lsof` is slow, so it runs while the files are read.
  const found = request.survey?.processes() ?? candidatesIn(project, deadline, named?.pid);
  const followed = named && (await found);
  await followed?.follow(named?.windowMs ?? 0, signal);
  return {
    candidates: found,
    /** A named process may get its Redis from a service or a shell, and from no file. */
    withOwnTargets(chosen: ChosenTargets): ChosenTargets {
      if (!named || request.targets.length > 0 || request.config?.settings.targets) return chosen;
      const targets = targetsIn(followed?.processes[0]?.variables ?? {});
      const names = targets.flatMap(({ fact }) => fact.sources.map(({ name }) => name));
      const isInFile = chosen.layers.some(({ variables }) => variables.some(({ name }) => names.includes(name)));
      return targets.length === 0 || isInFile ? chosen : { ...chosen, targets, model: null };
    },
    /** Adds to `notChecked` what the system doesn't show. */
    async finish(chosen: ChosenTargets, { facts, notChecked }: Facts): Promise<RunningAppsFact | undefined> {
      const candidates = await found;
      await candidates.sample();
      notChecked.push(...candidates.notChecked);
      const compared = candidates.processes.map((each) => ({
        ...each,
        ...compareBoth(each, candidates, chosen, facts),
      }));
      // A reloader has the variables of its child, but only the child's connections show what is used.
      const isStarter = ({ pid, app }: (typeof compared)[number]) =>
        app.connections.length === 0 && compared.some(({ parent, isClient }) => parent === pid && isClient);
      const clients = compared.filter((each) => named || (each.isClient && !isStarter(each)));
      const hasUnixSocket = chosen.targets.some(({ fact }) => fact.path !== null);
      for (const { pid, variables } of clients) {
        const why = "the system doesn't show them";
        if (variables === null) notChecked.push({ what: `the variables of process ${pid}`, why });
        if (hasUnixSocket) notChecked.push({ what: `the Unix sockets of process ${pid}`, why: 'only TCP is checked' });
      }
      const apps = clients.map(({ app }) => app);
      return named || apps.length > 0 ? { windowMs: named?.windowMs ?? null, apps } : undefined;
    },
  };
}

/** Where a process's own variable has chosen the target, the files may still say something else. */
function compareBoth(each: Candidate, candidates: Candidates, chosen: ChosenTargets, facts: readonly Fact[]) {
  const own = compare(each, candidates, chosen, facts);
  if (chosen.written === undefined || own.app.differences.length > 0) return own;
  const { differences } = compare(each, candidates, chosen.written, facts).app;
  return { ...own, app: { ...own.app, differences: differences.filter(({ variable }) => variable !== null) } };
}
