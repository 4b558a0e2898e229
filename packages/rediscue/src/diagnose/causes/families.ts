import type { CauseCode, Family } from './catalogue.ts';

interface FamilyTraits {
  /** With one of its critical faults, the application cannot work with its Redis. */
  stopsApplications: boolean;
  /** A diagnosis of running servers can prove each of its codes, so each needs a scenario in the gauntlet. */
  isProvable: boolean;
}

/**
 * A row for each family. They are in the order in which they matter for a working Redis: if two causes are equally
 * severe, the earlier one hides more.
 */
export const families: Readonly<Record<Family, FamilyTraits>> = {
  config: { stopsApplications: true, isProvable: false },
  cloud: { stopsApplications: true, isProvable: false },
  container: { stopsApplications: true, isProvable: false },
  process: { stopsApplications: true, isProvable: true },
  persistence: { stopsApplications: true, isProvable: true },
  network: { stopsApplications: true, isProvable: true },
  tls: { stopsApplications: true, isProvable: true },
  auth: { stopsApplications: true, isProvable: true },
  cluster: { stopsApplications: true, isProvable: true },
  sentinel: { stopsApplications: true, isProvable: true },
  replication: { stopsApplications: true, isProvable: true },
  memory: { stopsApplications: true, isProvable: true },
  latency: { stopsApplications: false, isProvable: true },
  queue: { stopsApplications: false, isProvable: true },
  host: { stopsApplications: false, isProvable: true },
  app: { stopsApplications: false, isProvable: false },
  security: { stopsApplications: false, isProvable: true },
  backup: { stopsApplications: false, isProvable: false },
  delivery: { stopsApplications: false, isProvable: false },
  monitoring: { stopsApplications: false, isProvable: false },
};

export const familyOf = (code: CauseCode): Family => code.slice(0, code.indexOf('/')) as Family;
