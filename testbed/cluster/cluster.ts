import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { IPersistentVolumeClaim } from 'kubernetes-models/v1/PersistentVolumeClaim';
import { type ImageBuilder, imageArchive } from './images.ts';

/** Of the node, the API server and the name service, as pods see them. */
export const nodeAddress = '10.244.0.1';

/**
 * The real cluster, for programs that `npm run kubernetes` runs in it. They can connect to pods and Services, also by
 * name (`redis-0.redis.redis.svc`), and KUBECONFIG has the context `test`.
 */
export class Cluster {
  /** Has the logs of its programs, and goes with the cluster. */
  readonly folder: string;

  constructor() {
    const folder = process.env.TESTBED_CLUSTER;
    if (folder === undefined) throw new Error('This only runs in the cluster: npm run kubernetes -- exec …');
    this.folder = folder;
  }

  /** Returns the output of a program. Throws with it when the program fails. */
  run(
    program: string,
    args: readonly string[],
    { cwd, input }: { cwd?: string; input?: string } = {},
  ): Promise<string> {
    return new Promise((resolve, reject) => {
      const options = { cwd, timeout: 900_000, maxBuffer: 64 * 1024 ** 2 };
      execFile(program, args, options, (error, stdout) =>
        error === null ? resolve(stdout.trim()) : reject(new Error(`${error.message}${stdout}`)),
      ).stdin?.end(input);
    });
  }

  kubectl(...args: string[]): Promise<string> {
    return this.run('kubectl', args);
  }

  /** `get<IPod>('pod/redis-0', 'redis')` */
  async get<T>(what: string, namespace = 'default'): Promise<T> {
    return JSON.parse(await this.kubectl('get', what, '--namespace', namespace, '--output', 'json')) as T;
  }

  async apply(...items: object[]): Promise<void> {
    const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    await this.run('kubectl', ['apply', '--filename', '-'], { input });
  }

  /** Nothing can be pulled. `name` is the one in the manifests, with a tag other than `latest`. */
  async loadImage(name: string, build: ImageBuilder): Promise<void> {
    const folder = mkdtempSync(join(this.folder, 'image-'));
    await this.run('ctr', ['--namespace', 'k8s.io', 'images', 'import', imageArchive(folder, name, build)]);
    rmSync(folder, { recursive: true });
  }

  /** The folder with the files of a claim's volume. */
  async volumeOf(claim: string, namespace: string): Promise<string> {
    const { spec } = await this.get<IPersistentVolumeClaim>(`pvc/${claim}`, namespace);
    return join(this.folder, 'volumes', spec?.volumeName as string);
  }

  /** How long the name service repeats an answer. Default: 0. CoreDNS often has 30. */
  get nameCacheSeconds(): number {
    const file = join(this.folder, 'name-cache');
    return existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0;
  }

  set nameCacheSeconds(seconds: number) {
    writeFileSync(join(this.folder, 'name-cache'), String(seconds));
  }
}
