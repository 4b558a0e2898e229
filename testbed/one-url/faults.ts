import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** Ends a fault. */
export type Repair = () => void;

/** A member of a rendered stack on this machine, whatever runs it. */
interface Member {
  address: string;
  /** The start script. */
  script: number;
  /** The program that the script has started. */
  pid: number;
}

function read(pid: number | string, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

function running(program: string): Member[] {
  return readdirSync('/proc').flatMap((pid) => {
    if (read(pid, 'comm') !== `${program}\n`) return [];
    const script = Number(/^PPid:\s+(\d+)/m.exec(read(pid, 'status'))?.[1]);
    const variables = new Map(
      read(script, 'environ')
        .split('\0')
        .map((each) => each.split('=') as [string, string]),
    );
    if (!variables.has('REDISCUE_PORT')) return [];
    return { address: `${variables.get('REDISCUE_HOST')}:${variables.get('REDISCUE_PORT')}`, script, pid: Number(pid) };
  });
}

function memberAt(address: string): Member {
  const member = running('redis-server').find((each) => each.address === address);
  if (member === undefined) throw new Error(`${address} doesn't run`);
  return member;
}

/** Its start script is held, so that nothing restarts it before the repair. */
function killAndHold({ script, pid }: Member): Repair {
  process.kill(script, 'SIGSTOP');
  process.kill(pid, 'SIGKILL');
  return () => process.kill(script, 'SIGCONT');
}

export const kill = (address: string): Repair => killAndHold(memberAt(address));

/** The worker of the first proxy. Its master takes the place of a start script. */
export const killProxy = (): Repair => killAndHold(running('haproxy')[0] as Member);

export function freeze(address: string): Repair {
  const { pid } = memberAt(address);
  process.kill(pid, 'SIGSTOP');
  return () => process.kill(pid, 'SIGCONT');
}

/**
 * Cuts a server off from the other servers and the Sentinels. The proxy still reaches it, so it goes on taking writes.
 * Where all share one address, nobody reaches it.
 */
export function cutOff(address: string): Repair {
  const { pid } = memberAt(address);
  const networkOf = (each: number) => readlinkSync(`/proc/${each}/ns/net`);
  const inside = (each: number, ...command: string[]) =>
    execFileSync('nsenter', [`--target=${each}`, '--net', ...command], { encoding: 'utf8' });
  const others = running('redis-server')
    .filter((each) => networkOf(each.pid) !== networkOf(pid))
    .map((each) => /inet ([\d.]+)/.exec(inside(each.pid, 'ip', '-4', 'address', 'show', 'eth0'))?.[1]);
  const port = address.slice(address.lastIndexOf(':') + 1);
  const rules = others.length > 0 ? [`-s ${others.join()}`] : [`-p tcp --dport ${port}`, `-p tcp --sport ${port}`];
  const apply = (verb: string) => {
    for (const rule of rules) inside(pid, 'iptables', verb, 'INPUT', ...rule.split(' '), '-j', 'DROP');
  };
  apply('-I');
  return () => apply('-D');
}
