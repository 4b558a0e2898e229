import { sparing } from '../probes/sparing.ts';
import { costText, DiagnosisCommands, perMonth } from './command-cost.ts';
import { usualDiagnosisMs } from './diagnosis-interval.ts';
import type { KnownTargets } from './known-targets.ts';
import type { Member } from './members.ts';
import type { AgentOptions } from './options.ts';
import type { StatusInput } from './status.ts';

type Options = Pick<Required<AgentOptions>, 'everyMs' | 'savesCommands' | 'clock' | 'log'>;

/** Up to this many servers are probed every second, and more of them every 15 seconds. */
const closelyWatched = 50;

/** How often servers are probed and diagnosed, and what that costs at a service that bills commands. */
export class Pace {
  readonly #options: Options;
  readonly diagnosisCommands = new DiagnosisCommands();
  /** Servers whose cost was reported. */
  readonly #costed = new Set<string>();

  constructor(options: Options) {
    this.#options = options;
  }

  probeEveryMs(servers: number, { last }: Member): number {
    const { everyMs, savesCommands } = this.#options;
    if (everyMs !== null) return everyMs;
    if (servers > closelyWatched) return 15_000;
    return savesCommands && last?.billing ? sparing.checkEveryMs : 1_000;
  }

  /** Targets where commands count, that work, and that were diagnosed not long ago. */
  spared(seen: Pick<StatusInput, 'members' | 'open' | 'diagnosis'>, known: KnownTargets): Set<string> {
    const { savesCommands, clock } = this.#options;
    const members = savesCommands ? [...seen.members] : [];
    const billed = new Set(members.flatMap(({ last, planned }) => (last?.billing ? planned.targets : [])));
    for (const { last, planned } of billed.size > 0 ? members : []) {
      const isPaging = seen.open.some(({ group, wake }) => wake === 'page' && group === planned.subject.group);
      if (last?.isUp === false || isPaging) for (const name of planned.targets) billed.delete(name);
    }
    for (const { target, severity } of seen.diagnosis?.report.rootCauses ?? [])
      if (target !== null && severity === 'critical') billed.delete(target);
    const since = clock.now() - sparing.diagnoseEveryMs;
    return new Set([...billed].filter((name) => (known[name]?.at ?? 0) > since));
  }

  /** Says once what a server's commands add up to, as soon as a probe and a diagnosis were counted. */
  reportCost(member: Member, servers: number): void {
    const { instance } = member.planned.subject;
    const billing = member.last?.isUp ? member.last.billing : undefined;
    const commands = billing && this.diagnosisCommands.of(instance);
    if (billing === undefined || commands === undefined || this.#costed.has(instance)) return;
    this.#costed.add(instance);
    const checkEveryMs = this.probeEveryMs(servers, member);
    const diagnoseEveryMs = this.#options.savesCommands ? sparing.diagnoseEveryMs : usualDiagnosisMs;
    const checksPerMonth = perMonth([{ commands: billing.checks, everyMs: checkEveryMs }]);
    const others = billing.routines.map((each) => ({ ...each, everyMs: Math.max(each.everyMs, checkEveryMs) }));
    const all = checksPerMonth + perMonth([...others, { commands, everyMs: diagnoseEveryMs }]);
    const { kind } = billing;
    this.#options.log(costText({ instance, kind, checkEveryMs, diagnoseEveryMs, perMonth: all, checksPerMonth }));
  }
}
