import { anyPattern } from '../../../../common/values/any-pattern.ts';
import { dockerRunReader } from '../docker-run/index.ts';
import { dockerfileReader } from '../dockerfile/index.ts';
import { dotenvReader } from '../dotenv/index.ts';
import { frappeReader } from '../frappe/index.ts';
import { packageScriptsReader } from '../package-scripts/index.ts';
import { procfileReader } from '../procfile/index.ts';
import type { Reader } from '../reading.ts';
import { redisConfReader } from '../redis-conf/reader.ts';
import { systemdReader } from '../systemd/index.ts';

/** Readers that need no parser of others. */
const light: readonly Reader[] = [
  dockerRunReader,
  dockerfileReader,
  dotenvReader,
  frappeReader,
  packageScriptsReader,
  procfileReader,
  redisConfReader,
  systemdReader,
];

/** The usual files of package managers and compilers hold no settings and no manifests. */
const json = /(^|\/)(?!package(-lock)?\.json$|tsconfig|composer\.json$)[^/]*\.json[c5]?$/i;

/**
 * Readers that bring a grammar along: loaded only where a file may be theirs, since a grammar costs more than most
 * projects' files. `mayRead` must match every file that the reader's `detect` accepts.
 */
const heavy: readonly { mayRead: RegExp; load: () => Promise<readonly Reader[]> }[] = [
  {
    mayRead: anyPattern(
      json,
      /\.(ya?ml(\.gotmpl)?|properties)$|(^|\/)(Kustomization|pom\.xml|build\.gradle(\.kts)?)$/i,
      // Scripts that may install a chart.
      /\.(sh|bash|zsh|mk)$|(^|\/)((GNU)?makefile|justfile)$/i,
    ),
    load: async () => (await import('./yaml-readers.ts')).yamlReaders,
  },
  {
    mayRead: /(^|\/)cloudbuild[^/]*\.ya?ml$|^\.github\/workflows\/|\.(sh|bash)$/,
    load: async () => [(await import('../cloud-run/index.ts')).cloudRunReader],
  },
  { mayRead: /\.toml$/i, load: async () => [(await import('../toml/index.ts')).tomlReader] },
  { mayRead: /(^|\/)fly[^/]*\.toml$/, load: async () => [(await import('../fly/index.ts')).flyReader] },
  { mayRead: /\.(ini|cfg|conf)$/i, load: async () => [(await import('../ini/index.ts')).iniReader] },
  {
    mayRead: anyPattern(json, /compose[^/]*\.ya?ml$/i),
    load: async () => [(await import('../json/index.ts')).jsonReader],
  },
  { mayRead: /\.cljc?$/, load: async () => [(await import('../clojure/index.ts')).clojureReader] },
  {
    mayRead: /\.cs$|(^|\/)appsettings[^/]*\.json$/i,
    load: async () => [(await import('../dotnet/index.ts')).dotnetReader],
  },
  { mayRead: /\.exs?$/, load: async () => [(await import('../elixir/index.ts')).elixirReader] },
  { mayRead: /\.go$/, load: async () => [(await import('../golang/index.ts')).golangReader] },
  { mayRead: /\.(java|kt|scala)$/, load: async () => [(await import('../java/index.ts')).javaReader] },
  {
    mayRead: /\.[cm]?[jt]sx?$|(^|\/)package\.json$/i,
    load: async () => [(await import('../javascript/index.ts')).javascriptReader],
  },
  {
    mayRead: /\.php$|(^|\/)(composer\.json|(php|\.user)\.ini|config\/.*\.ya?ml)$/i,
    load: async () => [(await import('../php/index.ts')).phpReader],
  },
  { mayRead: /\.py$/, load: async () => [(await import('../python/index.ts')).pythonReader] },
  {
    mayRead: /\.(rb|ru|rake)$|(^|\/)(Rakefile|Gemfile|Envfile)$|(^|\/)config\/.*\.ya?ml(\.erb)?$/,
    load: async () => [(await import('../ruby/index.ts')).rubyReader],
  },
  { mayRead: /\.rs$/, load: async () => [(await import('../rust/index.ts')).rustReader] },
  {
    mayRead: /\.(tf|tofu|tfvars)(\.json)?$/,
    load: async () => [(await import('../terraform/index.ts')).terraformReader],
  },
];

/** The readers of a project that has these files. */
export async function readersFor(paths: readonly string[]): Promise<readonly Reader[]> {
  const wanted = heavy.filter(({ mayRead }) => paths.some((path) => mayRead.test(path)));
  return [...light, ...(await Promise.all(wanted.map(({ load }) => load()))).flat()];
}
