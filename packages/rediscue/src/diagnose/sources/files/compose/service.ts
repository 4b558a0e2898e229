import { dirname } from 'node:path/posix';
import { isVariableName } from '../../../../common/secrets/placeholder.ts';
import type { Program } from '../reading.ts';
import { devcontainerLayers } from './devcontainer.ts';
import { layersOf, variableLineOf } from './environment.ts';
import { interpolate, withoutValue } from './interpolate.ts';
import { buildOf } from './merge.ts';
import { checkContents, type DeclaredResources, mountsOf } from './mounts.ts';
import { needsQuotes } from './needs-quotes.ts';
import { attachmentOf, extraHosts, type Link, linksOf, reachedAs } from './networks.ts';
import { isElsewhere, isRemote, resolvePath } from './paths.ts';
import { portsOf } from './ports.ts';
import { commandOf, dependsOn, healthCheckOf, memoryLimitOf, replicasOf, restartOf } from './run.ts';
import type { Scope } from './scope.ts';
import { placedText, quietText, type Session, textOf } from './session.ts';
import { childOf, entriesOf, itemsOf, type MapNode, mapOf, type Node, placeOf, type SourcePosition } from './tree.ts';

export interface Project {
  group: string;
  compose: Program['compose'];
  variant: string | null;
  scope: Scope;
  services: MapNode;
  networks: MapNode;
  declared: DeclaredResources;
  /** Profiles that are on without being asked for. */
  profiles: ReadonlySet<string>;
}

/** All services of a project as programs. */
export function declareServices(session: Session, project: Project): void {
  const links = new Map<string, string[]>();
  const own = [...entriesOf(project.services)].flatMap(([name, { key, value }]) => {
    const service = mapOf(value);
    if (service === null) session.problem(key, 'the service has no settings');
    return service === null ? [] : [{ name, key, service, links: linksOf(service) }];
  });
  for (const { links: each } of own)
    for (const { service, alias } of each)
      if (alias) links.set(service, [...(links.get(service) ?? []), alias].slice(-50));
  const inherited = inheritedAmong(own);
  for (const { name, key, service, links: each } of own) {
    // A program is far more than one entry.
    if (!session.spend(5, key)) return;
    declareService(session, project, name, key, service, each, links.get(name) ?? [], inherited.has(name));
  }
  checkContents(session, project.declared);
}

/** The names of the services that have written a setting which another service has, too. */
function inheritedAmong(services: readonly { name: string; key: SourcePosition; service: MapNode }[]): Set<string> {
  const settings = services.flatMap(({ name, key, service }) =>
    [...service.entries.values()].map(({ key: at }) => ({
      name,
      place: `${at.source.file}:${at.line}:${at.column}`,
      linesBelow: at.source.file === key.source.file ? at.line - key.line : -1,
    })),
  );
  const shared = [...Map.groupBy(settings, ({ place }) => place).values()].filter((same) => same.length > 1);
  // A setting is written in the nearest service above it.
  const writers = shared.map((same) =>
    same
      .filter(({ linesBelow }) => linesBelow >= 0)
      .toSorted((one, other) => one.linesBelow - other.linesBelow)
      .at(0),
  );
  return new Set(writers.flatMap((writer) => writer?.name ?? []));
}

function declareService(
  session: Session,
  project: Project,
  name: string,
  key: SourcePosition,
  service: MapNode,
  links: readonly Link[],
  aliases: readonly string[],
  isInherited: boolean,
): void {
  const { group, declared } = project;
  const attachment = attachmentOf(session, project.services, name, service, project.networks);
  const build = buildIn(session, service);
  const program: Program = {
    name,
    format: 'compose',
    place: placeOf(key),
    group,
    compose: project.compose,
    runs: 'container',
    variant: project.variant,
    image: imageOf(session, service),
    folder: build?.folder ?? null,
    dockerfile: build?.dockerfile ?? null,
    command: commandOf(session, service),
    layers: [
      ...devcontainerLayers(session.files, dirname(key.source.file), name),
      ...layersOf(session, service, name, project.scope),
    ],
    ...(isInherited && { isInherited }),
    variableLine: variableLineOf(service),
    ports: portsOf(session, service),
    networks: attachment.networks,
    hostNetwork: attachment.hostNetwork,
    mounts: mountsOf(session, service, name, declared),
    healthCheck: healthCheckOf(session, service),
    restart: restartOf(session, service),
    memoryLimitBytes: memoryLimitOf(session, service),
    user: placedText(session, childOf(service, 'user')),
    replicas: replicasOf(service),
    dependsOn: dependsOn(service).map(({ dependency }) => dependency),
    reachedAs: reachedAs(session, name, service, attachment.networks, aliases),
  };
  const workingFolder = quietText(childOf(service, 'working_dir'));
  if (workingFolder) program.workingFolder = workingFolder;
  checkReferences(session, project, name, service, links);
  for (const variant of variantsOf(project, service)) session.programs.push({ ...program, variant });
  if (attachment.shared) {
    const of = quietText(attachment.shared)?.replace(/^(?:service|container):/, '') ?? '';
    session.objects.push({
      kind: 'compose-shared-network',
      name,
      place: placeOf(attachment.shared),
      data: { group, of },
    });
  }
  const hosts = extraHosts(service);
  if (hosts.length > 0 && session.spend(hosts.length, service)) {
    const place = placeOf(childOf(service, 'extra_hosts') ?? key);
    session.objects.push({ kind: 'compose-extra-hosts', name, place, data: { group, hosts } });
  }
  const command = childOf(service, 'command');
  const variable = command?.kind === 'scalar' ? needsQuotes(command.text ?? '', command.source.scope) : null;
  if (command && variable !== null)
    session.objects.push({ kind: 'compose-split-value', name, place: placeOf(command), data: { group, variable } });
  for (const { node, ...unset } of unsetIn(service))
    session.objects.push({ kind: 'compose-unset', name, place: placeOf(node), data: { group, ...unset } });
}

/** A service with profiles runs only if one of them is enabled: each profile gives one program. */
function variantsOf(project: Project, service: MapNode): (string | null)[] {
  const profiles = [...new Set(itemsOf(childOf(service, 'profiles')).flatMap((item) => quietText(item) ?? []))];
  const isOn =
    profiles.length === 0 || profiles.some((profile) => project.profiles.has(profile)) || project.profiles.has('*');
  return isOn ? [project.variant] : profiles.slice(0, 16);
}

function imageOf(session: Session, service: MapNode): Program['image'] {
  const read = textOf(session, childOf(service, 'image'));
  if (read === null || read.value === '') return null;
  if (read.unset.length > 0 && !/^[\w.-]+(?:[:/][\w.-]+)*(?:@sha256:\w+)?$/.test(read.value)) {
    session.problem(read.node, `the image depends on ${withoutValue(read.unset)}`);
    return null;
  }
  // The line may have a default, which the variable overrides.
  const isFromVariable = !read.node.text?.includes(read.value) || read.parts.length > 0;
  return { value: read.value, place: placeOf(read.node), ...(isFromVariable && { isFromVariable }) };
}

function buildIn(session: Session, service: MapNode): Pick<Program, 'folder' | 'dockerfile'> | null {
  const node = childOf(service, 'build');
  if (node === undefined) return null;
  const build = buildOf(node);
  const contextNode = childOf(build, 'context');
  const context = contextNode ? (textOf(session, contextNode)?.value ?? '.') : '.';
  const file = textOf(session, childOf(build, 'dockerfile'))?.value ?? 'Dockerfile';
  const base = (contextNode ?? node).source.base;
  const folder = isRemote(context) || isElsewhere(context) ? null : resolvePath(base, context === '' ? '.' : context);
  const isInline = childOf(build, 'dockerfile_inline') !== undefined;
  return {
    folder,
    dockerfile: folder === null || isInline || isElsewhere(file) ? null : resolvePath(folder, file),
  };
}

function checkReferences(
  session: Session,
  project: Project,
  name: string,
  service: MapNode,
  links: readonly Link[],
): void {
  const { entries } = project.services;
  for (const { dependency, isNeeded, node } of dependsOn(service))
    if (isNeeded && !entries.has(dependency.name)) session.dangling('service', dependency.name, name, node);
  for (const { service: other, node } of links) if (!entries.has(other)) session.dangling('service', other, name, node);
  for (const node of itemsOf(childOf(service, 'volumes_from'))) {
    const other = quietText(node)?.split(':', 1)[0] ?? '';
    if (other !== '' && other !== 'container' && !entries.has(other)) session.dangling('service', other, name, node);
  }
}

const fields = [
  'image',
  'command',
  'entrypoint',
  'healthcheck',
  'container_name',
  'hostname',
  'ports',
  'volumes',
  'network_mode',
  'user',
  'mem_limit',
];

/**
 * Unset references that Compose silently replaces with nothing. A name that can't be a variable's may be part of a
 * password, and is left out.
 */
function unsetIn(service: MapNode): { field: string; names: (string | null)[]; emptyOption?: string; node: Node }[] {
  return fields.flatMap((field) => {
    const node = childOf(service, field);
    const texts = field === 'healthcheck' ? itemsOf(childOf(node, 'test')) : itemsOf(node);
    return texts.flatMap((each) => {
      if (each.kind !== 'scalar' || !each.text?.includes('$')) return [];
      const { text, source } = each;
      const [, option, braced, bare] = unquotedPassword.exec(text) ?? [];
      // An empty value leaves the option alone, just as a missing one does.
      const variable = braced ?? bare ?? '';
      const isOptional = /\s-[nz]\s|:\+/.test(text);
      const isEmpty = option !== undefined && !isOptional && !source.scope(variable)?.value;
      const unset = [...interpolate(text, source.scope).unset, ...(isEmpty ? [variable] : [])];
      const names = [...new Set(unset)].map((name) => (isVariableName(name) ? name : null));
      return names.length > 0 ? { field, names, ...(isEmpty && { emptyOption: option }), node: each } : [];
    });
  });
}

const unquotedPassword =
  /(--(?:requirepass|masterauth|primaryauth))\s+\$(?:\{(\w+)(?::?-)?\}|([A-Z_]\w*))(?=\s|["']?$)/;
