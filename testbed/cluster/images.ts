import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmodSync, cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { copyBusybox, copyProgram, rootIn } from '../container-image.ts';

/** How an image is started. */
export interface ImageSettings {
  entrypoint?: readonly string[];
  /** `uid:gid`. Default: root. */
  user?: string;
  environment?: Readonly<Record<string, string>>;
  workingFolder?: string;
}

/** Puts the files of an image into an empty folder. */
export type ImageBuilder = (root: string) => ImageSettings;

export const busyboxImage: ImageBuilder = (root) => {
  copyBusybox(rootIn(root, {}));
  return {};
};

/** Like the official image, with glibc instead of musl. The programs are those on the PATH, or in `folder`. */
export function redisImage(root: string, folder = ''): ImageSettings {
  copyBusybox(rootIn(root, { '/data': '999:1000' }));
  for (const program of ['redis-server', 'redis-cli']) copyProgram(root, join(folder, program), program);
  writeFileSync(join(root, 'etc/passwd'), 'root:x:0:0:root:/:/bin/sh\nredis:x:999:1000::/data:/bin/sh\n');
  // The programs of conda-forge look for their libraries beside their own folder.
  const libraries = execFileSync('find', ['.', '-name', 'libssl.so*', '-printf', '/%h:'], { cwd: root }).toString();
  return {
    entrypoint: ['redis-server'],
    workingFolder: '/data',
    environment: { LD_LIBRARY_PATH: libraries.replace(/:$/, '') },
  };
}

/** Like the official image, with the HAProxy on the PATH. */
export const haproxyImage: ImageBuilder = (root) => {
  copyBusybox(rootIn(root, {}));
  copyProgram(root, 'haproxy');
  // glibc loads this only when a thread ends, so `ldd` may not name it.
  const unwinder = /\/\S+libgcc_s\S+/.exec(execFileSync('ldd', [process.execPath], { encoding: 'utf8' }))?.[0];
  if (unwinder !== undefined) cpSync(unwinder, join(root, unwinder), { dereference: true });
  return { entrypoint: ['haproxy'], user: '99:99' };
};

/** With the official image's tools, and an entry point that also takes any other command. */
export function fullRedisImage(root: string, folder = ''): ImageSettings {
  const settings = redisImage(root, folder);
  for (const tool of ['redis-check-aof', 'redis-check-rdb']) symlinkSync('redis-server', join(root, 'bin', tool));
  chmodSync(join(root, 'tmp'), 0o1777);
  const script = '#!/bin/sh\ncase "$1" in "" | -* | *.conf) exec redis-server "$@" ;; esac\nexec "$@"\n';
  writeFileSync(join(root, 'bin/docker-entrypoint.sh'), script, { mode: 0o755 });
  return { ...settings, entrypoint: ['docker-entrypoint.sh'] };
}

/** Like the last stage of the Dockerfile: the server's image with Node.js and the built program. */
export function rediscueImage(root: string): ImageSettings {
  const { environment } = redisImage(root);
  // The temporary server that verifies a backup gets no LD_LIBRARY_PATH, and a locale that only musl has built in.
  cpSync('/usr/lib/locale/C.utf8', join(root, 'usr/lib/locale/C.utf8'), { recursive: true });
  for (const folder of environment?.LD_LIBRARY_PATH?.split(':') ?? [])
    cpSync(join(root, folder), join(root, 'usr/lib'), { recursive: true });
  rootIn(root, { '/var/lib/rediscue': '999:1000' });
  copyProgram(root, process.execPath, 'node');
  const home = join(import.meta.dirname, '../../packages/rediscue');
  for (const part of ['package.json', 'bin', 'dist'])
    cpSync(join(home, part), join(root, 'opt/rediscue', part), { recursive: true });
  symlinkSync('/opt/rediscue/bin/rediscue.js', join(root, 'bin/rediscue'));
  mkdirSync(join(root, 'usr/bin'), { recursive: true });
  symlinkSync('/bin/env', join(root, 'usr/bin/env'));
  return {
    entrypoint: ['rediscue'],
    user: '999:1000',
    workingFolder: '/var/lib/rediscue',
    environment: { HOME: '/var/lib/rediscue' },
  };
}

/** Writes an image with one layer as `docker save` would, and returns the path of the archive. */
export function imageArchive(folder: string, name: string, build: ImageBuilder): string {
  const { entrypoint, user, environment, workingFolder } = build(join(folder, 'root'));
  const tar = (...args: string[]) => execFileSync('tar', ['--numeric-owner', ...args], { cwd: folder });
  tar('-cf', 'layer.tar', '-C', 'root', '.');
  const layer = createHash('sha256').update(readFileSync(join(folder, 'layer.tar')));
  const Env = Object.entries({ PATH: '/bin', ...environment }).map((pair) => pair.join('='));
  const files = {
    'config.json': {
      architecture: process.arch === 'x64' ? 'amd64' : process.arch,
      os: 'linux',
      config: { Entrypoint: entrypoint, User: user, Env, WorkingDir: workingFolder },
      rootfs: { type: 'layers', diff_ids: [`sha256:${layer.digest('hex')}`] },
    },
    'manifest.json': [{ Config: 'config.json', RepoTags: [name], Layers: ['layer.tar'] }],
  };
  for (const [file, content] of Object.entries(files)) writeFileSync(join(folder, file), JSON.stringify(content));
  tar('-cf', 'image.tar', 'layer.tar', ...Object.keys(files));
  return join(folder, 'image.tar');
}
