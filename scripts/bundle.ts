// `npm run bundle [-- PLATFORM …]`: writes Rediscue with Node.js inside to bundles/, as a .tar.gz for each platform,
// with their checksums. A named platform gets the official Node.js. Without one, it is for this machine, and
// needs only the npm registry.
import { createHash } from 'node:crypto';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { createGzip } from 'node:zlib';
import tar from 'tar-stream';
import { isRediscueError } from '../packages/rediscue/src/common/errors/errors.ts';
import { inTemporaryFolder } from '../packages/rediscue/src/common/files/temporary-folder.ts';
import { runProgram } from '../packages/rediscue/src/common/os/run-program.ts';
import { version } from '../packages/rediscue/src/common/version.ts';
import { type FolderFile, folderFiles, nodePath } from '../packages/rediscue/src/ssh/folder.ts';
import { addOwnFolderToPath, libatomicName } from '../packages/rediscue/src/ssh/libatomic.ts';
import { unpack } from '../packages/rediscue/src/ssh/node-file.ts';
import { downloadNode, nodeVersion } from '../packages/rediscue/src/ssh/official-node.ts';

const home = join(import.meta.dirname, '../packages/rediscue');
const known = ['linux-x64', 'linux-arm64', 'darwin-x64', 'darwin-arm64'];
const { signal } = new AbortController();
const named = process.argv.slice(2);
const platforms = named.length > 0 ? named : [`${process.platform}-${process.arch}`];

const unknown = platforms.find((platform) => !known.includes(platform));
if (unknown !== undefined) stop(`There is no bundle for ${unknown}. Name one of: ${known.join(', ')}.`, 2);

await mkdir('bundles', { recursive: true });
for (const platform of platforms) {
  const name = `rediscue-${version}-${platform}`;
  const files = await filesFor(platform).catch((error: unknown) => {
    if (isRediscueError(error)) stop(`Nothing was written for ${platform}: ${error.message}.`, 3);
    throw error;
  });
  await writeFile(`bundles/${name}.tar.gz`, await packed(name, files));
  console.log(`bundles/${name}.tar.gz`);
}
await writeChecksums();

function filesFor(platform: string): Promise<FolderFile[]> {
  return inTemporaryFolder(async (folder) => {
    const archive = await (named.length > 0
      ? downloadNode(platform, folder, { environment: process.env, signal })
      : fromRegistry(platform, folder));
    return [
      ...(await folderFiles()),
      { path: nodePath, content: addOwnFolderToPath(await unpack(archive, ['bin/node'], signal)), isProgram: true },
      ...(platform.startsWith('linux') ? await readLibatomic(platform) : []),
      { path: 'README.md', content: await readFile(join(home, 'README.md')) },
      { path: 'LICENSE', content: await readFile(join(home, 'LICENSE')) },
      { path: 'licences/node.txt', content: await unpack(archive, ['LICENSE'], signal) },
      { path: 'licences/packages.txt', content: await readFile(join(home, 'dist/third-party-licences.txt')) },
    ];
  });
}

/** From Debian's or Ubuntu's package, with its licence and the version of its source. */
async function readLibatomic(platform: string): Promise<FolderFile[]> {
  const isOwn = platform === `${process.platform}-${process.arch}`;
  const name = isOwn ? 'libatomic1' : `libatomic1-${platform === 'linux-x64' ? 'amd64' : 'arm64'}-cross`;
  const ask = (...words: string[]) => runProgram(['dpkg-query', ...words, name], '.', signal);
  const file = (await ask('--listfiles')).stdout.split('\n').find((each) => each.endsWith(`/${libatomicName}`));
  if (file === undefined)
    stop(`A bundle for ${platform} is made on Debian or Ubuntu, after: apt-get install ${name}`, 3);
  const { stdout: source } = await ask('--show', '--showformat=${source:Package} ${source:Version}');
  const texts = [`/usr/share/doc/${name}/copyright`, '/usr/share/common-licenses/GPL-3'].map((each) => readFile(each));
  const licence = [
    `libatomic is unchanged from the package ${name}. Its source package is ${source}.`,
    ...(await Promise.all(texts)),
  ];
  return [
    { path: `${dirname(nodePath)}/${libatomicName}`, content: await readFile(file) },
    { path: 'licences/libatomic.txt', content: Buffer.from(licence.join('\n\n')) },
  ];
}

/** The names are those that the package `node` installs. */
async function fromRegistry(platform: string, folder: string): Promise<string> {
  const name = `node-${platform === 'darwin-arm64' ? 'bin-' : ''}${platform}`;
  const words = ['npm', 'pack', '--loglevel=error', '--prefer-offline', `${name}@${nodeVersion}`];
  const { status, stdout, stderr } = await runProgram(words, folder, signal, { timeoutMs: 600_000 });
  if (status !== 0) throw new Error(`npm couldn't get ${name}:\n${stderr}`);
  return join(folder, stdout.trim());
}

/** The same files give the same archive: it has a fixed time, and no owner's name. */
function packed(name: string, files: readonly FolderFile[]): Promise<Buffer> {
  const pack = tar.pack();
  const mtime = new Date('2000-01-01T00:00:00Z');
  for (const { path, content, isProgram } of files)
    pack.entry({ name: `${name}/${path}`, mode: isProgram ? 0o755 : 0o644, mtime }, content);
  pack.finalize();
  return buffer(pack.pipe(createGzip()));
}

/** In the format of `sha256sum --check`. */
async function writeChecksums(): Promise<void> {
  let text = '';
  for (const name of (await readdir('bundles')).filter((each) => each.endsWith('.tar.gz')).toSorted()) {
    const sum = createHash('sha256').update(await readFile(`bundles/${name}`));
    text += `${sum.digest('hex')}  ${name}\n`;
  }
  await writeFile('bundles/SHA256SUMS', text);
}

function stop(message: string, status: number): never {
  console.error(message);
  process.exit(status);
}
