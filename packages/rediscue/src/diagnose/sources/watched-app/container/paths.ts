import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { realFolder } from '../../../../redis/target/compose-origin.ts';
import type { InspectedContainer } from '../../probes/runtime/inspect.ts';
import { inProject, packageOf } from '../call-site.ts';

/** The folders of an image that hold system and language files. */
const ofSystem = /^\/(?:usr\/(?:local\/)?(?:lib|bin|share)|lib|bin|etc|root\/\.|\.rediscue)/;
const maxFoldersAbove = 4;

/** Translates paths of a container into those of the project that it was built from. */
export class ContainerPaths {
  /** The folder in the container that most likely has the app's files. */
  readonly root: string;
  readonly #project: string;
  readonly #built: string;
  /** The deepest first. `folder` is relative to the project. */
  readonly #known: { inside: string; folder: string }[];

  /** `built`: the folder of the project that the image is built from. */
  constructor(
    { entry, workingFolder }: Pick<InspectedContainer, 'entry' | 'workingFolder'>,
    project: string,
    built: string,
  ) {
    this.#project = realFolder(project);
    this.#built = built;
    const mounted = entry.mounts.flatMap(({ type, source, destination }) => {
      // Docker Desktop puts this before the folders of the host.
      const path = realFolder(source.replace(/^\/host_mnt(?=\/)/, ''));
      const folder = path === this.#project ? '.' : inProject(this.#project, path);
      return type === 'bind' && folder !== null ? [{ inside: destination, folder }] : [];
    });
    const working = workingFolder === '/' ? [] : [{ inside: workingFolder, folder: built }];
    this.#known = [...mounted, ...working].toSorted((a, b) => b.inside.length - a.inside.length);
    this.root = this.#known.findLast(({ inside }) => `${workingFolder}/`.startsWith(`${inside}/`))?.inside ?? '/app';
  }

  /** Relative to the project; null for a file that isn't the app's own. */
  inProject(file: string): string | null {
    const [known] = this.#known.flatMap(({ inside, folder }) => {
      const path = file === inside ? '' : inProject(inside, file);
      return path === null ? [] : posix.join(folder, path);
    });
    if (known !== undefined && (packageOf(known) !== null || existsSync(join(this.#project, known)))) return known;
    // Compiled code is the app's own, although the project doesn't have it.
    return this.#withSameEnd(file) ?? known ?? null;
  }

  /** A Dockerfile may copy the files anywhere. */
  #withSameEnd(file: string): string | null {
    if (!file.startsWith('/') || ofSystem.test(file) || packageOf(file) !== null) return null;
    const parts = posix.normalize(file).split('/').slice(1);
    const ends = parts.slice(0, maxFoldersAbove + 1).map((_, index) => parts.slice(index).join('/'));
    const paths = ends.flatMap((end) => [posix.join(this.#built, end), posix.join(this.#built, 'src', end)]);
    return paths.find((path) => existsSync(join(this.#project, path))) ?? null;
  }
}
