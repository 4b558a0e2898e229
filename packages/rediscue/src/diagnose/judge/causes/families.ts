import type { CauseCode, Family } from './catalogue.ts';
import type { SharedTraits } from './row.ts';

interface FamilyTraits extends SharedTraits {
  /** A diagnosis of running servers can prove each of its codes, so each needs a scenario in the gauntlet. */
  isProvable: boolean;
}

/**
 * A row for each family. They are in the order in which they matter for a working Redis: if two causes are equally
 * severe, the earlier one hides more.
 */
export const families: Readonly<Record<Family, FamilyTraits>> = {
  config: { isProvable: false, isAboutUse: true, disprovedBy: 'reply' },
  cloud: { isProvable: false },
  container: { isProvable: false, disprovedBy: 'reply' },
  process: { isProvable: true, isAboutUse: true, hitsAllTargets: true },
  persistence: { isProvable: true, mayLoseData: true },
  network: { isProvable: true, isAboutUse: true, disprovedBy: 'reply', hitsAllTargets: true },
  tls: { isProvable: true, isAboutUse: true, disprovedBy: 'reply' },
  auth: { isProvable: true, isAboutUse: true, disprovedBy: 'reply', needsAppsSettings: true },
  cluster: { isProvable: true, isAboutUse: true },
  sentinel: { isProvable: true, isAboutUse: true },
  replication: { isProvable: true, isAboutUse: true },
  memory: { isProvable: true },
  latency: { isProvable: true },
  timeout: { isProvable: false },
  queue: { isProvable: true },
  harm: { isProvable: true },
  host: { isProvable: true },
  app: { isProvable: false, isAboutUse: true },
  security: { isProvable: true },
  backup: { isProvable: false },
};

export const familyOf = (code: CauseCode): Family => code.slice(0, code.indexOf('/')) as Family;
