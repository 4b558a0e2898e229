import type { ObjectOf } from '../../../../facts/index.ts';
import { nameInHost } from '../cloud/cloud.ts';
import { faultInFile } from '../declared/faults.ts';
import { placeOf, placeText } from '../declared/places.ts';
import type { CauseFinding, FilePlace, ProjectView } from '../define.ts';
import { type Action, change, edit, fix } from '../fixes/index.ts';

/** An address that something connects to without TLS. */
interface PlainUse {
  host: string;
  port: number;
  place: FilePlace;
  /** Its text begins with `redis://`. */
  isUrl: boolean;
}

const azurePlainPort = 6379;
const azureTlsPort = 6380;

/** Connections without TLS to a managed Redis that takes none, as the code of the infrastructure has it. */
export function plainToManaged(project: ProjectView): CauseFinding[] {
  const uses = usesOf(project);
  return project.objects('managed-redis').flatMap((redis) => {
    const { id, onlyTls } = redis.data;
    if (id === null || onlyTls === null) return [];
    const all = uses.filter(({ host }) => nameInHost(host) === id.toLowerCase());
    const own = all.filter(({ place }) => sourceAt(project, place) === null);
    const inGrafana = all.flatMap(({ host, place }) => {
      const source = sourceAt(project, place);
      return source ? plainInGrafana(host, source, [onlyTls.place]) : [];
    });
    const [first] = own;
    if (first === undefined) return inGrafana;
    const isAzure = first.host.endsWith('.windows.net');
    const found: CauseFinding = {
      which: redis.name,
      summary:
        isAzure && first.port === azurePlainPort
          ? `${first.host} accepts only TLS, on port ${azureTlsPort}. Its port ${azurePlainPort}, which ` +
            `${placeText(first.place)} uses, is switched off.`
          : `${first.host} accepts only TLS, but ${placeText(first.place)} connects without it.`,
      why: `${first.host} accepts only TLS`,
      evidence: [
        { probe: 'objects', subject: redis.place.file },
        ...(project.objects('written-address').some(({ place }) => place.file === first.place.file)
          ? [{ probe: 'objects' as const, subject: first.place.file }]
          : []),
      ],
      where: [...own.map(({ place }) => place), onlyTls.place],
      concerns: [`${first.host}:${first.port}`],
      remedies: isAzure && !first.isUrl ? [openPort(redis, project), withTls(first)] : [withTls(first)],
    };
    return [...inGrafana, found];
  });
}

/** The same where Terraform puts the address together, before anybody knows the host. */
export const plainInTerraform = (project: ProjectView): CauseFinding[] =>
  [...Map.groupBy(project.objects('plain-address'), ({ name }) => name)].flatMap(([name, found]) => {
    const sources = found.map(({ data }) =>
      grafanaSource(project, ({ variable }) => variable !== null && variable === data.variable),
    );
    const all = found.filter((_, index) => !sources[index]);
    const [first] = all;
    const inGrafana = found.flatMap((each, index) => {
      const source = sources[index];
      return !source || source.hasTls ? [] : plainInGrafana(name, source, [each.place, each.data.place]);
    });
    return first === undefined
      ? inGrafana
      : [
          ...inGrafana,
          {
            which: name,
            subject: first.place.file,
            summary: `${name} accepts only TLS, but the address in ${placeText(first.place)} begins with \`redis://\`.`,
            why: `${name} accepts only TLS`,
            evidence: { probe: 'objects' as const, subject: first.place.file },
            where: [...all.map(({ place }) => place), first.data.place],
            concerns: [],
            remedies: fix(
              'Write `rediss://`',
              all.map(({ place }) => edit(place)),
              {
                edits: all.flatMap(({ place: { file, line } }) =>
                  line === undefined ? [] : [{ file, line, find: 'redis://', replace: 'rediss://' }],
                ),
              },
            ),
          },
        ];
  });

type GrafanaSource = NonNullable<ObjectOf<'grafana-datasource'>['data']['redis']>;

const grafanaSource = (project: ProjectView, isMeant: (source: GrafanaSource) => boolean): GrafanaSource | null =>
  project
    .objects('grafana-datasource')
    .flatMap(({ data }) => data.redis ?? [])
    .find(isMeant) ?? null;

const sourceAt = (project: ProjectView, line: FilePlace): GrafanaSource | null =>
  grafanaSource(project, ({ place }) => isSameLine(place, line));

const isSameLine = (one: FilePlace, other: FilePlace): boolean => one.file === other.file && one.line === other.line;

/** Grafana has a setting for TLS, and doesn't take it from the URL. */
const plainInGrafana = (server: string, { place, settings }: GrafanaSource, also: FilePlace[]): CauseFinding => ({
  ...faultInFile({
    which: `${server} ${place.file}`,
    summary: `${server} accepts only TLS, but the data source of Grafana in ${placeText(place)} connects without it.`,
    fix: 'Add `tlsAuth: true` to `jsonData` of the data source',
    places: [settings, place, ...also],
  }),
  why: `${server} accepts only TLS`,
});

function usesOf(project: ProjectView): PlainUse[] {
  const written = project.objects('written-address').flatMap(({ name: host, place, data: { scheme, port } }) => {
    // Without a scheme, TLS may be switched on elsewhere; at Azure, the port says it.
    const isPlain = scheme === 'redis' || (port === azurePlainPort && host.endsWith('.windows.net'));
    return isPlain ? [{ host, port, place, isUrl: scheme !== null }] : [];
  });
  const inParts = project.targets.flatMap((target): PlainUse[] => {
    const [address] = target.declared?.addresses ?? [];
    const place = placeOf(target, 'port');
    const isAzure = address?.host.endsWith('.windows.net') === true && address.port === azurePlainPort;
    return address && place && isAzure ? [{ ...address, place, isUrl: false }] : [];
  });
  const isWritten = ({ place }: PlainUse) => written.some((other) => isSameLine(other.place, place));
  return [...written, ...inParts.filter((use) => !isWritten(use))].filter(
    ({ place }) => sourceAt(project, place)?.hasTls !== true,
  );
}

function withTls({ host, port, place, isUrl }: PlainUse): Action {
  const right = host.endsWith('.windows.net') ? azureTlsPort : port;
  if (!isUrl) return change(`Turn on TLS in the application, and use port ${right}`, place);
  const { file, line } = place;
  const changes = [
    { find: 'redis://', replace: 'rediss://' },
    { find: `${host}:${port}`, replace: `${host}:${right}` },
  ];
  const edits = changes.flatMap((each) =>
    line === undefined || each.find === each.replace ? [] : { file, line, ...each },
  );
  return fix(`Use TLS: \`rediss://\` and port ${right}`, edit(place), { edits });
}

/**
 * For programs that have no TLS, which only a person knows: the port lets passwords through as plain text, so no
 * program opens it. The attribute has another name since release 4 of the provider.
 */
function openPort({ place, data: { onlyTls } }: ObjectOf<'managed-redis'>, project: ProjectView): Action {
  const provider = project.objects('terraform-provider').find(({ data }) => data.name === 'azurerm')?.data;
  const isOld = /^\D*[1-3]\b/.test(provider?.locked ?? provider?.version ?? '');
  const name = onlyTls?.attribute ?? (isOld ? 'enable_non_ssl_port' : 'non_ssl_port_enabled');
  return change(`If the application has no TLS, switch the port on: \`${name} = true\``, onlyTls?.place ?? place);
}
