import type { CauseFinding, ProjectView } from '../define.ts';
import { allOf } from '../define.ts';
import { type CloudRefusal, type CloudService, concerning, describeService, targetsFor } from './cloud.ts';

/** Builds a finding about a cloud service, with its place and the targets that it uses. */
export const faultOfService = (
  project: ProjectView,
  service: CloudService,
  says: Omit<CauseFinding, 'evidence'> & Partial<CauseFinding>,
): CauseFinding => ({
  which: service.name,
  evidence: 'cloud',
  where: service.place,
  ...concerning(targetsFor(project, service), [service]),
  ...says,
  remedies: allOf(says.remedies).map((action) => ({ verify: describeService(service), ...action })),
});

/** The runbook that does the same with a plan, a check and a way back. */
export const byRunbook = (
  runbook: string,
  { provider, name }: Pick<CloudService, 'provider' | 'name'>,
  given: Readonly<Record<string, string>> = {},
) => ({ runbook, given: { cloud: provider, service: name, ...given } });

/** The region with which gcloud lists all regions. */
export const allRegions = '-';

/** The provider says that this does not exist. */
export const isNotFound = (
  { cloud }: ProjectView,
  kind: CloudRefusal['kind'],
  name: string | null | undefined,
): boolean =>
  cloud.refusals.some(
    (each) => each.is === 'not-found' && each.kind === kind && each.name?.toLowerCase() === name?.toLowerCase(),
  );

/** The complete list of the instances of all regions. Nobody chose one of them then. */
export const wholeList = ({ cloud }: ProjectView) =>
  cloud.listings.find(({ kind, region }) => kind === 'instance' && region === allRegions);

type Listing = ProjectView['cloud']['listings'][number];

/** A complete list of the instances of this region, or of all. */
export const isOf = ({ kind, region: own }: Listing, region: string | null): boolean =>
  kind === 'instance' && (own === allRegions || (own !== null && own === region));

/** The complete list of instances of a region, or of all. */
export const listOf = ({ cloud }: ProjectView, provider: string, isHere: (region: string | null) => boolean) =>
  cloud.listings.find(
    ({ kind, provider: own, region }) =>
      kind === 'instance' && own === provider && (region === allRegions || isHere(region)),
  );
