import { X509Certificate } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { dirname, isAbsolute, resolve } from 'node:path';
import { errors } from '../../common/errors/errors.ts';
import { isEveryAddress } from '../../common/network/own-machine.ts';
import { linkOf, procPath } from '../../common/os/proc.ts';
import { printable } from '../../common/text/printable.ts';
import { realFolder } from '../../redis/target/compose-origin.ts';
import { buildTarget, parseTarget, partsOfTarget, type Target } from '../../redis/target/index.ts';
import { type RedisConf, readRedisConf } from '../sources/files/redis-conf/index.ts';
import { lastLine, urlBySettings } from '../sources/files/redis-conf/server-url.ts';
import { readMachine } from '../sources/probes/host/processes.ts';
import type { Listener } from '../sources/probes/host/sockets.ts';
import { unitOfProcess } from '../sources/probes/systemd/units.ts';

/** The server that a redis.conf describes, with that file's password. Throws `cli/bad-value`. */
export async function confTarget(typed: string, folder: string, signal: AbortSignal): Promise<Target> {
  const file = resolve(folder, typed);
  const conf = await readRedisConf(file);
  const refusal = (right: string) => errors.badValue({ option: 'the target', value: printable(typed), right });
  if (conf.unreadable === 'ENOENT') throw refusal('There is no such file.');
  if (conf.unreadable === 'EACCES') throw refusal('You may not read this file. Run the same command with sudo.');
  if (conf.unreadable !== null) throw refusal(`This file can't be read (${conf.unreadable}).`);
  if (conf.sentinel) throw refusal('It configures a Sentinel. Use a URL such as sentinel://127.0.0.1:26379/mymaster.');
  const strange = conf.problems.filter(({ kind }) => kind === 'unknown').length;
  if (strange * 2 > conf.directives.length) throw refusal("This file doesn't configure a Redis server.");
  const url = urlBySettings((name) => lastLine(conf, name));
  const target = parseTarget(url, { kind: 'argument', name: null, place: { file } });
  const doubt = await doubtAbout(conf, target, folder, signal);
  if (doubt !== null) throw refusal(`The server that has its port ${doubt}. If you mean that one, use ${url}`);
  const password = conf.setting('requirepass') || null;
  const tls = { authorityFile: conf.setting('tls-ca-cert-file') ?? (await ownAuthority(conf)) };
  const whole = buildTarget({ ...partsOfTarget(target), password, tls });
  // Without `***` in the name, because the next command finds the password in the file, too.
  return { ...whole, fact: { ...whole.fact, name: target.fact.name } };
}

/** A self-signed certificate is its own authority. */
async function ownAuthority(conf: RedisConf): Promise<string | null> {
  const file = conf.setting('tls-cert-file');
  if (file === undefined || !isAbsolute(file)) return null;
  try {
    const certificate = new X509Certificate(await readFile(file));
    return certificate.verify(certificate.publicKey) ? file : null;
  } catch {
    return null;
  }
}

/** Another server may have taken the port. It must get neither the password nor a change. */
async function doubtAbout(conf: RedisConf, { fact }: Target, folder: string, signal: AbortSignal) {
  const [at] = fact.addresses;
  const isThere = ({ address, port }: Listener) =>
    port === at?.port && (address === at.host || isEveryAddress(address));
  const { servers, listeners } = readMachine(0);
  if (!listeners.some(isThere)) return null;
  const server = servers.find((each) => !each.isElsewhere && each.listeners.some(isThere));
  const started = server && (await unitOfProcess(server.pid, signal))?.conf?.file;
  if (started) return realFolder(started) === realFolder(conf.file) ? null : `was started with ${printable(started)}`;
  const named = conf.setting('dir') ?? '.';
  const used = server && linkOf(procPath(server.pid, 'cwd'))?.replace(/ \(deleted\)$/, '');
  if ([dirname(conf.file), folder].some((from) => realFolder(resolve(from, named)) === used)) return null;
  if (used && isAbsolute(named)) return `keeps its data in ${printable(used)}, and this file names another folder`;
  // Most files have the usual port, also those for containers and for other machines.
  return at?.port === 6379 ? 'shows no sign that it was started with this file' : null;
}
