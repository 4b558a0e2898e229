import { printable } from '../common/text/printable.ts';
import { quoted } from '../common/text/quoted.ts';
import { type FarShell, valuesIn } from './far-shell.ts';
import { nodeVersion } from './official-node.ts';

export interface Machine {
  /** As Node.js names its builds: `linux-x64`. Null if it has none for this one. */
  platform: string | null;
  /** The C library of Linux: `musl`, or the version of glibc. Null elsewhere, or if it is unknown. */
  libc: string | null;
  /** For people: `Linux x86_64 with glibc 2.36`. */
  system: string;
  /** The path of a Node.js that is new enough. */
  node: string | null;
  /** The path of a Node.js that an earlier Rediscue copied, and that lacks the fixes of ours or the one we pin. */
  outdatedNode: string | null;
}

const systems: Partial<Record<string, string>> = { Linux: 'linux', Darwin: 'darwin' };
const processors: Partial<Record<string, string>> = {
  x86_64: 'x64',
  aarch64: 'arm64',
  arm64: 'arm64',
  ppc64le: 'ppc64le',
  s390x: 's390x',
};

/** JavaScript that ends a Node.js that is too old. */
export const requireNewNode = `if (parseInt(process.versions.node) < 26) {
  console.log('version ' + process.versions.node + ' is too old'); process.exit(1) }`;

/** JavaScript that ends a Node.js that is older than ours or the pinned one, in the same line. */
const requireFixes = `const order = (version) => version.replace(/[0-9]+/g, (number) => number.padStart(4));
const [its, pinned, ours] = [process.versions.node, '${nodeVersion}', '${process.versions.node}'].map(order);
if ([pinned, ours].some((each) => parseInt(its) === parseInt(each) && its < each) && its !== ours) {
  console.log('outdatedNode=' + process.execPath); process.exit(1) }`;

/** A shell that isn't interactive has no nvm on its PATH. `node` may be a shim, so Node.js says where it is. */
const script = (place: string): string => `echo "system=$(uname -s)"
echo "processor=$(uname -m)"
echo "libc=$(getconf GNU_LIBC_VERSION 2>/dev/null || ldd --version 2>&1 | head -n 1)"
for node in node nodejs ${quoted(place)}/node-v*/node "$HOME"/.nvm/versions/node/*/bin/node; do
  case $node in ${quoted(place)}/*) fixes=${quoted(requireFixes)} ;; *) fixes= ;; esac
  "$node" -e ${quoted(`${requireNewNode};`)}"$fixes"";console.log('node=' + process.execPath)" 2>/dev/null && break
done`;

export const inspectMachine = async (far: FarShell, place: string): Promise<Machine> =>
  machineIn((await far.run(script(place))).output);

export function machineIn(output: string): Machine {
  const { system = '', processor = '', libc: said = '', node = null, outdatedNode = null } = valuesIn(output);
  const [kind, architecture] = [systems[system], processors[processor]];
  const libc = /musl/.test(said) ? 'musl' : (/(?:glibc|GNU libc)\b.* (\d+\.\d+)/i.exec(said)?.[1] ?? null);
  const library = libc === null ? '' : ` with ${libc === 'musl' ? libc : `glibc ${libc}`}`;
  return {
    platform: kind === undefined || architecture === undefined ? null : `${kind}-${architecture}`,
    libc,
    system: printable(`${system} ${processor}${library}`),
    node,
    outdatedNode,
  };
}

/** Whether a program that was built for one C library runs with the machine's. An unknown one is worth a try. */
export function hasLibc({ libc }: Machine, needed: string): boolean {
  if (libc === null || libc === needed) return true;
  return libc !== 'musl' && needed !== 'musl' && libc.localeCompare(needed, 'en', { numeric: true }) > 0;
}
