import type { FilePlace } from '../../../../facts/index.ts';
import type { Files, Use } from '../reading.ts';
import { aboutOf } from './beside-variables.ts';

/** Services that run the code of a project, and never a Redis beside it, by the files that set them up. */
const platforms: readonly { name: string; file: RegExp; says?: RegExp }[] = [
  { name: 'Render', file: /(?:^|\/)render\.ya?ml$/ },
  { name: 'Fly.io', file: /(?:^|\/)fly\.toml$/ },
  { name: 'Railway', file: /(?:^|\/)railway\.(?:json|toml)$/ },
  { name: 'Heroku', file: /(?:^|\/)heroku\.yml$/ },
  // Other tools have an `app.json`, too.
  { name: 'Heroku', file: /(?:^|\/)app\.json$/, says: /"(?:addons|buildpacks|formation)"\s*:/ },
  { name: 'Heroku and Dokku', file: /(?:^|\/)Procfile$/, says: /^web:(?![\s\S]*redis-server)/m },
  { name: 'Scalingo', file: /(?:^|\/)scalingo\.json$/ },
  { name: 'DigitalOcean', file: /(?:^|\/)\.do\/app\.ya?ml$/ },
  { name: 'App Engine', file: /(?:^|\/)app\.ya?ml$/, says: /^runtime:/m },
  // Without functions, it may have only the pages of a server that runs elsewhere.
  {
    name: 'Vercel',
    file: /(?:^|\/)vercel\.json$/,
    says: /"(?:functions|crons)"\s*:|@vercel\/(?:node|python|go|next)\b/,
  },
];

/** Folders of scripts that people run by hand, on their own machine. */
export const tools = /(?:^|\/)(?:scripts?|tools?|dev|bench\w*|seeds?)\//;

/** The services that the project's files set up; none where something starts a Redis there. */
export function platformsIn(files: Files): { name: string; path: string }[] {
  const found = files.paths.flatMap((path) => {
    const platform = platforms.find(
      ({ file, says }) => file.test(path) && (says?.test(files.text(path) ?? '') ?? true),
    );
    return platform ? [{ name: platform.name, path }] : [];
  });
  return found.length === 0 || files.paths.some((path) => startsServer(path, files)) ? [] : found;
}

const startsServer = (path: string, files: Files): boolean =>
  /(?:^|\/)(?:[^/]*Dockerfile[^/]*|[^/]+\.sh|supervisord?\.conf)$/.test(path) &&
  /\b(?:redis|valkey)-server\b/.test(files.text(path) ?? '');

/** The settings that code gives one client. */
export interface Client {
  place: FilePlace;
  addresses: readonly Use[];
  library: string;
  /** Its options switch the check of the certificate off, or are not all known. */
  mayCheckNothing: boolean;
}

/** The clients that code makes. Settings, such as Celery's, make one by themselves. */
export const clientsOf = (uses: readonly Use[]): Client[] =>
  [...Map.groupBy(uses, ({ client, place }) => client ?? place)].flatMap(([place, own]) => {
    const addresses = own.filter((use) => aboutOf(use).isAddress);
    const mayCheckNothing = own.some((use) => use.mayHoldMore || use.means.endsWith('_TLS_INSECURE'));
    const library = addresses[0]?.library;
    return library ? [{ place, addresses, library, mayCheckNothing }] : [];
  });
