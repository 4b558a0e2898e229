import { isOwnSource, isTemplateName } from '../path-kinds.ts';

/** What a settings file's path shows. */
export interface Location {
  path: string;
  /** Folder of the application: that of its build file. */
  folder: string;
  /** Profile that the name says; null for all. */
  profile: string | null;
  /** The greater wins, among files of one application and one kind of profile. */
  rank: number;
  /** It is beside the program, not within it. */
  isOutside: boolean;
}

const name =
  /^(?:(application|bootstrap)(?:-([\w.+-]+))?\.(properties|ya?ml)|microprofile-config(?:-([\w.+-]+))?\.properties)$/;

/** Tells of a path whether it is a settings file of Spring, Quarkus or Micronaut; null when not. */
export function locationOf(path: string): Location | null {
  const cut = path.lastIndexOf('/');
  const match = name.exec(path.slice(cut + 1));
  if (!match || !isOwnSource(path) || isOfChart(path)) return null;
  const profile = match[2] ?? match[4] ?? null;
  if (profile !== null && isTemplateName(profile)) return null;
  const folder = cut === -1 ? '' : path.slice(0, cut);
  const inside =
    /^(?:(.*?)\/)?src\/main\/resources(\/config|\/META-INF)?$/.exec(folder) ??
    /^(?:(.*?)\/)?src\/main\/resources\/.*$/.exec(folder);
  const config = /^(?:(.*)\/)?config$/.exec(folder);
  // `config/` beats the folder itself, files beside the program beat those inside, and properties beat YAML in the same
  // folder.
  const isInConfig = inside ? inside[2] === '/config' : config !== null;
  const folderRank = (inside ? 0 : 2) + (isInConfig ? 1 : 0);
  const rank = folderRank * 4 + (match[1] === 'bootstrap' ? -100 : 0) + (match[3] === 'properties' ? 1 : 0);
  const [, root = ''] = inside ?? config ?? [null, folder];
  return { path, folder: root || '.', profile, rank, isOutside: !inside };
}

/** Charts hold templates and manifests of other kinds by the same name. */
const isOfChart = (path: string): boolean => /(^|\/)(templates|charts|helm|argocd|archetype-resources)\//.test(path);

/** Folder of the module that a source file belongs to. */
export function moduleOf(path: string): string {
  const match = /^(?:(.*?)\/)?src\/main\//.exec(path);
  if (match) return match[1] || '.';
  const cut = path.lastIndexOf('/');
  return cut === -1 ? '.' : path.slice(0, cut);
}
