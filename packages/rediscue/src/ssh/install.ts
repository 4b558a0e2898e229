import { createHash } from 'node:crypto';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import type { Context } from '../common/command/context.ts';
import { isRediscueError } from '../common/errors/errors.ts';
import { bytes, mebibyte } from '../common/text/bytes.ts';
import { quoted } from '../common/text/quoted.ts';
import { version } from '../common/version.ts';
import { type NodeRequest, nodesFor } from './choose-node.ts';
import { sshErrors } from './errors.ts';
import { type FarShell, lastLine, valuesIn } from './far-shell.ts';
import { type FolderFile, folderFiles, nodePath } from './folder.ts';
import { addOwnFolderToPath, libatomicName, readOwnLibatomic } from './libatomic.ts';
import { inspectMachine, type Machine, requireNewNode } from './machine.ts';
import { findPlace, makeDraft, noPlace, systemsReason } from './place.ts';

/** About the size of the program `node`, which is known only after a download. */
const nodeBytes = 150 * mebibyte;

/** Makes sure that the far machine has this build, and returns its folder there. */
export async function install(far: FarShell, request: NodeRequest, context: Context): Promise<string> {
  const files = await folderFiles();
  const name = nameOf(files);
  const isReady = works(`"$place"/${name}`, files);
  const found = await far.ask(`${findPlace}\necho "place=$place"\n${isReady} && echo ready=yes || :`);
  const { place = '', ready } = valuesIn(found);
  const folder = `${place}/${name}`;
  if (ready !== undefined) return folder;

  const machine = await inspectMachine(far, place);
  const copyWith = async (found: string | null): Promise<void> => {
    const nodes = found === null ? nodesFor(machine, request, context) : [];
    const ownBytes = files.reduce((sum, { content }) => sum + content.length, 0);
    const neededBytes = ownBytes + (found === null ? nodeBytes : 0);
    const copy = { far, request, place, neededBytes, draft: await makeDraft(far, place, neededBytes) };
    await copyFolder(files, found ?? (await copyNode(nodes, machine, copy)), folder, copy);
    const withNode = found === null ? 'and Node.js are' : 'is';
    request.note?.(
      `Rediscue ${version} ${withNode} now in ${place} on ${far.host} (${bytes(neededBytes)}). ` +
        `To remove that folder:\n  ssh ${quoted(far.host)} ${quoted(`rm -r ${quoted(place)}`)}\n`,
    );
  };
  await copyWith(machine.node).catch(async (error: unknown) => {
    // An emergency must not wait for a download.
    if (machine.node !== null || machine.outdatedNode === null || !isRediscueError(error)) throw error;
    context.signal.throwIfAborted();
    await copyWith(machine.outdatedNode);
    request.note?.(
      `It runs on ${machine.outdatedNode}, which lacks security fixes. No newer Node.js was copied: ` +
        `${error.message}\nAfter you remove the folder above, \`rediscue ssh\` tries that again.\n`,
    );
  });
  return folder;
}

/** Two builds of one version may differ. Earlier folders stay, because a timer or a unit may start them. */
function nameOf(files: readonly FolderFile[]): string {
  const hash = createHash('sha256');
  for (const { path, content } of files) hash.update(`${path} ${content.length}\n`).update(content);
  return `${version}-${hash.digest('hex').slice(0, 8)}`;
}

/** This also fails if the machine's Node.js has been removed since, or files that a cleaner of /tmp found unused. */
function works(folder: string, files: readonly FolderFile[]): string {
  const paths = files.map(({ path }) => quoted(path)).join(' ');
  return `(cd ${folder} && ls -d ${paths} && bin/rediscue --version) >/dev/null 2>&1`;
}

interface Copy {
  far: FarShell;
  request: NodeRequest;
  place: string;
  draft: string;
  neededBytes: number;
}

/** Sends bytes to a script. gzip's checksum makes that script fail on a cut copy. */
async function send(what: string, content: Buffer, script: string, copy: Copy): Promise<void> {
  const { far, request, place, neededBytes } = copy;
  using _ = request.progress?.(() => `Copying ${what} to ${far.host}`, { isLogged: true });
  const { ok, output } = await far.run(script, await promisify(gzip)(content, { level: 1 }));
  if (ok) return;
  if (/No space|quota/i.test(output)) throw await noPlace(far, place, systemsReason(output), neededBytes);
  throw sshErrors.stepFailed({ host: far.host, why: lastLine(output) });
}

/** Returns the path of the first one that runs there. Later versions of Rediscue use it too, until it is outdated. */
async function copyNode(nodes: readonly (() => Promise<Buffer>)[], machine: Machine, copy: Copy): Promise<string> {
  const { far, place, draft } = copy;
  const [file, library] = [quoted(`${draft}/node`), quoted(`${draft}/${libatomicName}`)];
  const flush = "fs.fsyncSync(fs.openSync(process.execPath, 'r'))";
  const check = `${requireNewNode}; ${flush}; console.log('version=' + process.version)`;
  const tryNode = async (node: Buffer): Promise<string> => {
    await send('Node.js', node, `rm -f ${file} && gzip -d >${file} && chmod 755 ${file}`, copy);
    return (await far.run(`${file} -e ${quoted(check)}`)).output;
  };
  let why = '';
  for (const read of nodes) {
    const node = await read();
    let output = await tryNode(node);
    if (output.includes(libatomicName)) {
      await provideLibatomic(library, machine, copy);
      output = await tryNode(addOwnFolderToPath(node));
      if (output.includes(libatomicName)) throw await lackOfLibatomic(far);
    }
    const its = valuesIn(output).version;
    why = lastLine(output.replaceAll(`${draft}/`, '')) || 'it printed nothing';
    if (its === undefined || !/^v[\w.-]+$/.test(its)) continue;
    const folder = quoted(`${place}/node-${its}`);
    await far.ask(
      `mkdir -p ${folder} && { [ ! -e ${library} ] || mv -f ${library} ${folder}/; } && mv -f ${file} ${folder}/`,
    );
    return `${place}/node-${its}/node`;
  }
  throw sshErrors.nodeFails({ host: far.host, why, system: machine.system });
}

/** From this machine if it is of the same kind. Otherwise from Debian's package, which any user may download. */
async function provideLibatomic(file: string, { platform }: Machine, copy: Copy): Promise<void> {
  const own = platform === `${process.platform}-${process.arch}` ? await readOwnLibatomic() : null;
  if (own !== null) return send('libatomic', own, `gzip -d >${file}`, copy);
  const { ok } = await copy.far.run(`cd ${quoted(copy.draft)} &&
apt-get download -q -o Acquire::Retries=0 -o Acquire::http::Timeout=10 libatomic1 && dpkg-deb -x libatomic1_*.deb . &&
cat usr/lib/*/${libatomicName} >${file}`);
  if (!ok) throw await lackOfLibatomic(copy.far);
}

async function lackOfLibatomic(far: FarShell): Promise<Error> {
  const { output } = await far.run('for each in dnf yum zypper apk; do command -v $each && break; done');
  const commands = {
    dnf: 'dnf install libatomic',
    yum: 'yum install libatomic',
    zypper: 'zypper install libatomic1',
    apk: 'apk add libatomic',
  };
  const [, install = 'apt-get update && sudo apt-get install libatomic1'] =
    Object.entries(commands).find(([name]) => output.includes(`/${name}`)) ?? [];
  return sshErrors.noLibatomic({ host: far.host, install });
}

/** Minimal systems have no tar. The input is a line that lists the files, and then their contents. */
const unpack = `try {
  const input = zlib.gunzipSync(fs.readFileSync(0));
  let at = input.indexOf(10) + 1;
  for (const [name, size, mode] of JSON.parse(input.subarray(0, at))) {
    fs.mkdirSync(path.dirname(name), { recursive: true });
    fs.writeFileSync(name, input.subarray(at, (at += size)), { mode, flush: true });
  }
} catch (error) {
  console.log(error.errno === -122 ? 'disk quota exceeded' : error.message.replace(/^E[A-Z]+: |,.*/g, ''));
  process.exit(1);
}`;

/** The folder gets its name only when it is whole, and has run. */
async function copyFolder(files: readonly FolderFile[], node: string, folder: string, copy: Copy): Promise<void> {
  const list = files.map(({ path, content, isProgram }) => [path, content.length, isProgram ? 0o755 : 0o644]);
  const whole = Buffer.concat([Buffer.from(`${JSON.stringify(list)}\n`), ...files.map(({ content }) => content)]);
  const [draft, final] = [quoted(`${copy.draft}/folder`), quoted(folder)];
  await send('Rediscue', whole, `mkdir ${draft} && cd ${draft} && ${quoted(node)} -e ${quoted(unpack)}`, copy);
  // Another call may have been faster.
  await copy.far.ask(`ln -s ${quoted(node)} ${draft}/${nodePath} && ${draft}/bin/rediscue --version || exit
${works(final, files)} || { rm -rf ${final} && mv ${draft} ${final}; } || exit
rm -rf ${quoted(copy.draft)}`);
}
