import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { StackSettings } from '../../config/schema/index.ts';
import { imageWithRelease, releaseOfImage } from '../../diagnose/judge/causes/security/updates/build.ts';
import { noWayBack, ofTable } from '../../diagnose/judge/causes/security/updates/wording.ts';
import { enforcesSelinux } from '../../diagnose/sources/probes/host/kernel.ts';
import { fixingRelease } from '../../facts/flaws/affected.ts';
import type { Deployment, Runner } from './deployment.ts';
import type { Format, SecretReader } from './format.ts';
import { formats } from './formats.ts';
import { defaultImage } from './images.ts';
import { hasProxy } from './server/proxy.ts';
import { recordName } from './write/plan.ts';

interface Output {
  format: Format;
  folder: string;
}

interface RenderedStack {
  runner: Runner;
  folder: string;
  proxy: boolean;
  image: string | undefined;
}

interface EarlierStacks {
  /** The description, with what rediscue.yaml leaves to the rendered files: the proxy, image and runner. */
  deploymentFor(format: Format): Deployment;
  /** Sentences about settings that the user may want. */
  hintsFor(format: Format): string[];
}

/** Which of several rendered stacks is that of production, unless the app's settings say. */
const preferred: readonly Runner[] = ['kubernetes', 'helm', 'compose', 'systemd'];

const proxyHint =
  "If your app knows only one URL, it won't follow a failover. To get an address that does, " +
  'set stack.deploy.proxy to true in rediscue.yaml, and render again.';

const labelHint =
  "SELinux is enforced here, and Compose doesn't label secrets. Before the first start, run: " +
  'chcon -R -t container_file_t deploy/compose/secrets';

/** `settings`: the `stack:` section, if there is one. `outputs`: what is rendered now. */
export function earlierStacks(
  project: string,
  described: Deployment,
  settings: StackSettings | undefined,
  outputs: readonly Output[],
): EarlierStacks {
  const stacksIn = (places: readonly Output[]) => places.flatMap((place) => stackIn(place, described));
  const found = stacksIn([...outputs, ...placesIn(project)]);
  const earlier = found.length > 0 ? found.some(({ proxy }) => proxy) : proxyInOtherFiles(project);
  const chosen = settings?.deploy?.proxy;
  const isPossible = described.sentinels > 0 && described.cloud === null;
  const proxyOf = (stack: RenderedStack | undefined): boolean =>
    isPossible && (chosen ?? stack?.proxy ?? earlier ?? settings === undefined);

  const runners = [...outputs.flatMap(({ format }) => runnerOf(format) ?? []), ...found.map(({ runner }) => runner)];
  const runner = [described.runner, ...preferred].find((each) => runners.includes(each)) ?? described.runner;
  const stackOf = (format: Format): RenderedStack | undefined =>
    format.stack === undefined
      ? found.find((each) => each.runner === runner)
      : stacksIn(outputs.filter((each) => each.format === format))[0];
  const { folder } =
    outputs.find(({ format }) => runnerOf(format) === runner) ?? found.find((each) => each.runner === runner) ?? {};
  const runnerFolder =
    folder === undefined ? `deploy/${runner}` : relative(project, folder).replaceAll(sep, '/') || '.';
  // A new default would restart every server of a stack that only wanted another setting.
  const imageOf = (format: Format): string =>
    settings?.deploy?.image === undefined && described.image === defaultImage
      ? (stackOf(format)?.image ?? defaultImage)
      : described.image;
  return {
    // The other formats deploy to where the app's settings say.
    deploymentFor: (format) => ({
      ...described,
      ...(format.name === 'env' && { runner, runnerFolder }),
      proxy: proxyOf(stackOf(format)),
      image: imageOf(format),
    }),
    hintsFor(format) {
      if (format.stack === undefined) return [];
      const lacksProxy = isPossible && chosen === undefined && !proxyOf(stackOf(format));
      const hasImage = format.name !== 'systemd' && described.cloud === null;
      return [
        ...(lacksProxy ? [proxyHint] : []),
        ...(hasImage ? updateHint(imageOf(format)) : []),
        ...(format.name === 'compose' && enforcesSelinux() ? [labelHint] : []),
      ];
    },
  };
}

function updateHint(image: string): string[] {
  const release = releaseOfImage(image);
  const fixed = release && fixingRelease(release.product, release.number);
  if (!release || !fixed) return [];
  const wayBack = noWayBack(release, fixed);
  return [
    `${image} lacks the security fixes of ${fixed} (${ofTable}). To update, back up the data, set ` +
      `stack.deploy.image to ${imageWithRelease(image, fixed)} in rediscue.yaml, and render again.` +
      (wayBack === null ? '' : ` ${wayBack}.`),
  ];
}

const runnerOf = ({ name, stack }: Format): Runner | undefined => stack && (name as Runner);

function stackIn({ format, folder }: Output, deployment: Deployment): RenderedStack[] {
  const [{ stack }, runner, existing] = [format, runnerOf(format), readerIn(folder)];
  const earlier = stack?.earlier(existing, deployment);
  if (!stack || !runner || !earlier) return [];
  return [{ runner, folder, proxy: hasProxy(stack, earlier, existing), image: earlier.image }];
}

/** The usual folders, then those that `--out` may have named. Deeper ones may belong to other projects. */
function placesIn(project: string): Output[] {
  const stacks = formats.filter(({ stack }) => stack !== undefined);
  const top = foldersIn(project);
  const rendered = [project, ...top, ...top.flatMap(foldersIn)].filter((each) => readerIn(each)(recordName) !== null);
  return [
    ...stacks.map((format) => ({ format, folder: join(project, format.folder) })),
    ...rendered.flatMap((folder) => stacks.map((format) => ({ format, folder }))),
  ];
}

function foldersIn(folder: string): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter((each) => each.isDirectory() && !/^(\.|node_modules$)/.test(each.name))
      .map(({ name }) => join(folder, name))
      .toSorted();
  } catch {
    return [];
  }
}

/** Whether the app's environment or its pipeline was rendered for a proxy. Undefined if neither was rendered. */
function proxyInOtherFiles(project: string): boolean | undefined {
  const existing = readerIn(project);
  if (existing(recordName)?.includes('".env.production"'))
    return /^REDIS_URL=/m.test(existing('.env.production') ?? '');
  return existing('.github/redis/compose.yaml')?.includes('start-proxy.sh');
}

/** A file that can't be read counts as missing. The plan says why. */
export const readerIn =
  (folder: string): SecretReader =>
  (path) => {
    try {
      return readFileSync(join(folder, path), 'utf8');
    } catch {
      return null;
    }
  };
