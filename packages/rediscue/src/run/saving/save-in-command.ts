import { bytesOf } from '../../common/files/bytes-of.ts';
import { changeFile } from '../../common/files/change-file.ts';
import { optionsIn } from '../../diagnose/judge/causes/config/server-start.ts';
import { mayHideOptions, withRole } from '../files/role-option.ts';
import type { Tools } from '../servers/tools.ts';
import type { NotedStart } from './arguments.ts';
import { inProject } from './lasting.ts';
import { keepOriginal } from './mounted-role.ts';
import { byAddress, type Unsaved } from './overrides.ts';
import { type RoleCommand, syntaxOf } from './role-command.ts';
import type { Saving } from './save.ts';

type Obstacle = Pick<Unsaved, 'why' | 'todo' | 'effect'>;

/** Writes a server's role into its unit or compose file, if it belongs there. `inFiles`: what its own files got. */
export async function saveInCommand(server: string, noted: NotedStart, inFiles: Saving, tools: Tools): Promise<Saving> {
  const { roleCommand: command, start } = noted;
  if (command === undefined || inFiles.isManaged) return inFiles;
  const role = start.values.get('replicaof') ?? '';
  const file = inProject(command.file, tools.project) ?? command.file;
  const unsaved = (name: string, obstacle: Obstacle): Unsaved => ({
    name,
    by: 'argument',
    file,
    isSure: true,
    ...obstacle,
  });
  const obstacle = writeCommand(command, file, role, tools.folder) ?? (await loadCommand(server, command, role, tools));
  const [host = ''] = role.split(' ');
  const lostLogin = role === '' || inFiles.hasFile ? [] : findLostLogin(noted);
  return {
    ...inFiles,
    hasFile: true,
    unsaved: [
      ...(obstacle ? [unsaved('replicaof', obstacle)] : []),
      ...(noted.containerAddresses?.includes(host) ? [byAddress(file, host)] : []),
      ...lostLogin.map((name) =>
        unsaved(name, { why: `${server} has its ${name} only in memory`, todo: `Add \`--${name}\` to ${file}` }),
      ),
      // An option overrides a line of its redis.conf, but without the option, that line counts.
      ...inFiles.unsaved.filter(({ name }) => name !== 'replicaof' || (role === '' && command.mayBeInConf)),
    ],
  };
}

const findLostLogin = ({ start: { values, command } }: NotedStart): string[] =>
  ['masteruser', 'masterauth'].filter(
    (name) => values.get(name) && !optionsIn(command).has(name) && !mayHideOptions(command),
  );

/** Bytes stay as they are, whatever the encoding. */
function writeCommand(command: RoleCommand, shown: string, role: string, folder: string): Obstacle | null {
  const [original, before] = [keepOriginal(command.file, folder), bytesOf(command.file)];
  const after = before && withRole(before.toString('latin1'), syntaxOf(command), role, original?.toString('latin1'));
  if (before && after && changeFile(command.file, before, Buffer.from(after, 'latin1')) === null) return null;
  const edit = role === '' ? 'Remove `--replicaof` there' : `Set \`--replicaof ${role}\` there`;
  const then = describeLoad(command, role);
  return { why: `${shown} can't be changed`, todo: `${edit}. Then run \`${then}\`` };
}

const listReload = ({ isUser }: { isUser: boolean }): string[] => [
  'systemctl',
  ...(isUser ? ['--user'] : []),
  'daemon-reload',
];

const describeLoad = (command: RoleCommand, role: string): string =>
  command.by === 'unit' ? listReload(command).join(' ') : command.recreate[role === '' ? 'primary' : 'replica'];

/** A restart after a crash doesn't read the edited file by itself. */
async function loadCommand(server: string, command: RoleCommand, role: string, tools: Tools): Promise<Obstacle | null> {
  if (command.by === 'service')
    return command.containerRole === role
      ? null
      : {
          why: 'its container keeps its command',
          effect: `A restart gives ${server} its old role again`,
          todo: `Run \`${describeLoad(command, role)}\``,
        };
  if ((await tools.program(listReload(command))).status === 0) return null;
  return { why: `systemd still has the old command of ${server}`, todo: `Run \`${describeLoad(command, role)}\`` };
}
