import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { procPath } from '../../../../common/os/proc.ts';
import { keyFileVariable, pipeVariable, projectVariable, socketVariable } from '../events.ts';
import { hooksFolder } from '../mechanism.ts';
import { refusesHook, standIn } from '../node-hook.ts';
import { pythonFiles, pythonPackage } from '../python-hook.ts';

const folder = '/.rediscue';
const keyFile = `${folder}/key`;
const nodeOption = `--require ${folder}/hooks/node.cjs`;

/** The container's variables, with those that load the hooks. `root`: the folder with the app's files. */
export function withHooks(own: ReadonlyMap<string, string>, command: readonly string[], root: string): string[] {
  const variables = new Map(own);
  const prepend = (name: string, value: string, separator: string) =>
    variables.set(name, [value, own.get(name)].filter(Boolean).join(separator));
  // The official images say their version. An older Node.js can't parse the hook, and the app wouldn't start.
  const isOldNode = Number.parseInt(own.get('NODE_VERSION') ?? '', 10) < 16;
  if (!isOldNode && !refusesHook(command, own.get('NODE_OPTIONS') ?? '')) prepend('NODE_OPTIONS', nodeOption, ' ');
  prepend('PYTHONPATH', `${folder}/python`, ':');
  prepend('RUBYOPT', `-r${folder}/hooks/rediscue_hook.rb`, ' ');
  variables.set(socketVariable, `${folder}/events`);
  variables.set(projectVariable, root);
  variables.set(pipeVariable, procPath(1, 'fd/2'));
  variables.set(keyFileVariable, keyFile);
  return [...variables].map(([name, value]) => `${name}=${value}`);
}

/** A tar archive with the hooks and their key, to unpack in the container's root. Every user may read them. */
export function hookArchive(key: Buffer): Buffer {
  const hook = (name: string) => readFileSync(join(hooksFolder, name));
  const parts = readdirSync(join(hooksFolder, 'node')).map((name) => `node/${name}`);
  return Buffer.concat([
    ...['', '/hooks', '/hooks/node', '/python', `/python/${pythonPackage}`, '/node'].map((name) =>
      tarEntry(`${folder}${name}/`, null),
    ),
    ...['node.cjs', ...parts, 'rediscue_hook.rb'].map((name) => tarEntry(`${folder}/hooks/${name}`, hook(name))),
    ...pythonFiles().map((name) => tarEntry(`${folder}/python/${name}`, hook(name))),
    tarEntry(`${folder}/node/node`, Buffer.from(standIn(`${folder}/node`, nodeOption))),
    tarEntry(keyFile, key),
    Buffer.alloc(2 * blockBytes),
  ]);
}

const blockBytes = 512;

/** A file, or without content a folder, in the ustar format of POSIX. The path has less than 100 bytes. */
function tarEntry(path: string, content: Buffer | null): Buffer {
  const size = content?.length ?? 0;
  const entry = Buffer.alloc(blockBytes * (1 + Math.ceil(size / blockBytes)));
  const octal = (value: number, at: number, digits: number) => entry.write(value.toString(8).padStart(digits, '0'), at);
  entry.write(path.slice(1), 0);
  octal(0o755, 100, 7);
  octal(0, 108, 7);
  octal(0, 116, 7);
  octal(size, 124, 11);
  octal(Math.floor(Date.now() / 1000), 136, 11);
  entry.write(content === null ? '5' : '0', 156);
  entry.write('ustar\u000000', 257);
  // The checksum counts its own field as spaces.
  entry.fill(' ', 148, 156);
  const checksum = entry.reduce((sum, byte) => sum + byte, 0);
  octal(checksum, 148, 6);
  entry[154] = 0;
  content?.copy(entry, blockBytes);
  return entry;
}
