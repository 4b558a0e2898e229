import { stat } from 'node:fs/promises';
import { askProgram } from './ask-program.ts';
import { hasProc, processIds, procPath, statOf } from './proc.ts';

export interface FolderUsers {
  /** The processes that work in the folder. Those of other users are only seen by root. */
  pids: number[];
  /** Why there may be more; null if all processes were checked. */
  unchecked: string | null;
}

/** Outside Linux, containers run in a virtual machine, whose processes can't be seen from here. */
const virtualMachine = /^(com\.docker|com\.apple\.Virtu|qemu-system|OrbStack|vfkit|krunkit|limactl)/;

/** The programs with such a name whose working folder is this one, under any of its paths. */
export async function programsIn(folder: string, name: RegExp): Promise<FolderUsers> {
  const own = await placeOf(folder);
  if (own === null) return { pids: [], unchecked: null };
  const all = hasProc() ? fromProc() : await fromLsof();
  if (all === null) return { pids: [], unchecked: "this system doesn't show where programs work" };
  const pids: number[] = [];
  for (const each of all) if (name.test(each.name) && (await placeOf(each.folder)) === own) pids.push(each.pid);
  const machine = hasProc() ? undefined : all.find((each) => virtualMachine.test(each.name));
  return { pids, unchecked: machine ? `${machine.name} is running, and its containers can't be seen` : null };
}

interface Program {
  pid: number;
  name: string;
  folder: string;
}

const fromProc = (): Program[] =>
  processIds().map((pid) => ({ pid, name: statOf(pid)?.name ?? '', folder: procPath(pid, 'cwd') }));

const lsofMs = 10_000;

/** macOS comes with lsof. Null if it is missing, is too slow, or doesn't even see this process. */
async function fromLsof(): Promise<Program[] | null> {
  const env = { PATH: `${process.env.PATH ?? '/usr/bin'}:/usr/sbin`, LC_ALL: 'C' };
  const options = { env, timeout: lsofMs, maxBuffer: 2 ** 26 };
  const { error, stdout } = await askProgram('lsof', ['-w', '-n', '-P', '-d', 'cwd', '-F', 'pcn'], options);
  const all = parseLsof(stdout);
  return error?.killed || !all.some(({ pid }) => pid === process.pid) ? null : all;
}

/** One field a line, named by its first letter. Source: lsof(8), "Output for other programs". */
export function parseLsof(text: string): Program[] {
  const all: Program[] = [];
  for (const line of text.split('\n')) {
    const [field, value, last] = [line[0], line.slice(1), all.at(-1)];
    if (field === 'p' && /^\d+$/.test(value)) all.push({ pid: Number(value), name: '', folder: '' });
    else if (field === 'c' && last) last.name = unescaped(value);
    else if (field === 'n' && last) last.folder = unescaped(value);
  }
  return all;
}

const escapes: Record<string, string> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', '\\': '\\' };

/** lsof writes each byte beyond ASCII as `\xc3`. */
export function unescaped(text: string): string {
  const bytes = text.replace(/\\(?:x([\da-f]{2})|([bfnrt\\]))/g, (_, hex: string | undefined, letter: string) =>
    hex === undefined ? (escapes[letter] ?? '') : String.fromCharCode(Number.parseInt(hex, 16)),
  );
  return Buffer.from(bytes, 'latin1').toString();
}

/** A folder's device and inode, which are the same under all its paths. Null if it is missing or can't be read. */
const placeOf = (folder: string): Promise<string | null> =>
  stat(folder, { bigint: true }).then(
    ({ dev, ino }) => `${dev}:${ino}`,
    () => null,
  );
