import type { RunningServer } from '../../../facts/hosting/survey.ts';
import { urlBySettings } from '../../sources/files/redis-conf/server-url.ts';
import { readServerArguments, startsServer } from '../../sources/probes/host/arguments.ts';
import type { Engine } from '../../sources/probes/runtime/engine.ts';
import type { InspectedContainer } from '../../sources/probes/runtime/inspect.ts';

/** A server of the survey. Only `fact` leaves memory. */
export interface SurveyedServer {
  fact: RunningServer;
  /** How a command on this machine can name it, without credentials. */
  url: string | null;
  /** For a running Sentinel whose file can be read: the URL of the first primary that it monitors. */
  groupUrl?: string;
  /** It runs, has crashed, or should start at boot. */
  isExpected: boolean;
  /** The redis.conf that its unit starts it with. */
  conf?: string;
  /** This user may not read that file, and no option of the unit overrides its password. */
  isConfClosed?: true;
  /** The `requirepass` of that file. */
  password?: string | undefined;
  /** An app runs in its container, whoever's it is. */
  hasApp?: boolean;
  container?: { engine: Engine; inspected: InspectedContainer };
}

export const unknownServer = (): Omit<RunningServer, 'runner' | 'name' | 'state'> => ({
  mode: 'server',
  isOfProject: false,
  isInApp: false,
  identity: { pid: null, container: null },
  listeners: [],
  port: null,
  socket: null,
  names: [],
  dataFolder: null,
  passwordSetAt: null,
  checkedAt: [],
});

export type ServerTitle = Pick<RunningServer, 'mode' | 'port' | 'socket'> & { bind?: string };

/** A server shows its address in place of its arguments: `redis-server 127.0.0.1:6379 [cluster]`. */
export function readTitle(line: string): ServerTitle | null {
  const words = line.trim().split(/\s+/);
  const [program = '', place = ''] = words;
  if (!startsServer(program)) return null;
  const ofData = /\[cluster\]|--cluster-enabled yes/.test(line) ? 'cluster' : 'server';
  const mode = /[-[]sentinel(?:[\] ]|$)/.test(line) ? 'sentinel' : ofData;
  if (place.startsWith('unixsocket:/')) return { mode, port: null, socket: place.slice('unixsocket:'.length) };
  const { title } = readServerArguments([line]);
  if (title) return { mode, port: title.port || null, socket: null, bind: title.address };
  return { mode, port: Number(readServerArguments(words).options.get('port')) || null, socket: null };
}

/** Null for a Sentinel, whose URL needs the name of a primary. */
export function urlOfTitle({ mode, port, socket, bind }: ServerTitle): string | null {
  if (mode === 'sentinel') return null;
  if (port === null) return socket && `unix://${socket}`;
  const url = urlBySettings((name) => ({ port: String(port), bind })[name]);
  return mode === 'cluster' ? url.replace('redis', 'cluster') : url;
}
