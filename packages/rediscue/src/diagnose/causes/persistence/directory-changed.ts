import { changedAfterStart, ownFile } from '../config/own-file.ts';
import { defineCause, type EndpointView, type FilePlace } from '../define.ts';
import { configFile, serverProcess } from '../example-parts.ts';
import { configFileOf, dataOf } from '../example-servers.ts';
import { type Action, administer, canRewrite, edit, fix } from '../fixes/index.ts';
import { appendOnlyOn, directive, persists } from '../live/index.ts';
import { webFolders } from '../security/planted-names.ts';
import { wasFolderChanged } from '../security/save-place.ts';
import { keepFilesIn } from './recover.ts';

const changed = dataOf({ directory: '/mnt/new', configured: '/var/lib/redis' });

/**
 * A server keeps its folder when somebody renames it. No server starts if the `dir` of its file is missing, not even
 * with `--dir`. So if the file is as it was then, a folder that is missing or younger than the server was moved away.
 */
function wasMoved(at: EndpointView): boolean {
  const [file, madeAt] = [ownFile(at), at.get('data')?.configuredMadeAt];
  if (!file || madeAt === undefined || changedAfterStart(at, file.modifiedAt) !== false) return false;
  return madeAt === null || changedAfterStart(at, madeAt) === true;
}

function remediesFor(at: EndpointView, used: string, configured: string, place: FilePlace | undefined): Action[] {
  const save = administer(at, appendOnlyOn(at) ? 'BGREWRITEAOF' : 'BGSAVE');
  const keep = [canRewrite(at) === false ? place && edit(place) : administer(at, 'CONFIG', 'REWRITE'), save];
  const how = `write \`dir ${used}\` to the configuration file, and save once`;
  if (wasMoved(at) || at.get('data')?.configuredMadeAt === null) return [fix(`Keep the directory: ${how}`, keep)];
  const [name, written] = [at.config('dbfilename'), directive(at, 'dbfilename')];
  // Without a line in the file, the name may be an option of the start command, which Redis hides.
  const doubt =
    written === undefined && name !== undefined && name !== 'dump.rdb'
      ? `. Unless the start command names ${name}, first set \`dbfilename\` back to dump.rdb`
      : '';
  const title = `Unless you chose ${used}, go back to ${configured}. Copy the data there first: the save replaces it`;
  const back = fix(`${title}${doubt}`, [
    keepFilesIn(at, configured, written),
    doubt !== '' && { do: 'keep', file: `${configured}/dump.rdb` },
    administer(at, 'CONFIG', 'SET', 'dir', configured),
    written !== undefined && written !== name && administer(at, 'CONFIG', 'SET', 'dbfilename', written),
    save,
  ]);
  if (webFolders.test(used) && !webFolders.test(configured)) return [back];
  return [back, fix(`If you chose it, ${how}`, keep, { isConditional: true })];
}

const startedWith = {
  process: serverProcess(),
  configFile: configFile([['dir', '/var/lib/redis']], { foundBy: 'arguments', modifiedAt: '2020-01-01T00:00:00.000Z' }),
};

export default defineCause({
  code: 'persistence/directory-changed',
  title: 'The server saves its data where its next start does not look',
  meaning:
    'Somebody changed `dir` on the running server, but not in its configuration file, or moved its directory. New ' +
    'snapshots and append-only files go to the new directory, and the next start loads the old ones.',
  detection:
    'The running server uses another directory than its configuration file names. Links to the same directory and ' +
    '`--dir` on the command line do not count.',
  advice:
    'Set it back, and save once. Only if you chose the new directory, write it to the configuration file instead: ' +
    'intruders change `dir` to write their files.',
  needs: ['info', 'config'],
  explains: ['persistence/files-missing'],
  detect: (at) => {
    const data = at.get('data');
    if (data?.configured === undefined || persists(at) !== true) return null;
    if (!wasFolderChanged(at) && !wasMoved(at)) return null;
    const place = at.get('configFile')?.directives.findLast(({ name }) => name.toLowerCase() === 'dir')?.place;
    return {
      summary:
        `The server of ${at.subject} saves its data to ${data.directory}, but its configuration file names ` +
        `${data.configured}. ` +
        (data.configuredMadeAt === null
          ? "That directory is gone, so the server can't start again."
          : 'A restart loads old data, or none.'),
      evidence: ['data', 'configFile', 'config', 'info'],
      where: place,
      remedies: remediesFor(at, data.directory, data.configured, place),
    };
  },
  examples: {
    bad: [
      {
        name: 'CONFIG SET dir without CONFIG REWRITE',
        facts: {
          info: { value: { 'cmdstat_config|set': 'calls=1,usec=20' } },
          config: { value: { values: { 'enable-protected-configs': 'yes' } } },
          configFile: configFileOf('dir /var/lib/redis'),
          data: changed,
        },
      },
      {
        name: 'the append-only file from its start is still in the old directory',
        facts: {
          configFile: configFileOf('dir /var/lib/redis'),
          data: dataOf({
            ...changed,
            appendOnly: {
              present: false,
              manifest: null,
              parts: [],
              written: { file: '/var/lib/redis/appendonly.aof', state: 'elsewhere' },
            },
          }),
        },
      },
      {
        name: 'its directory was renamed, and a copy has the old name',
        facts: { ...startedWith, data: dataOf({ ...changed, configuredMadeAt: '2026-11-19T08:00:00.000Z' }) },
      },
      {
        name: 'its directory was renamed',
        says: 'is gone',
        facts: { ...startedWith, data: dataOf({ ...changed, configuredMadeAt: null }) },
      },
    ],
    good: [
      {
        name: 'started with `--dir`, and the other directory is older than the server',
        facts: { ...startedWith, data: dataOf({ ...changed, configuredMadeAt: '2020-01-01T00:00:00.000Z' }) },
      },
      {
        name: 'started with `--dir`',
        facts: { configFile: configFileOf('dir /var/lib/redis'), data: changed },
      },
      { name: 'the same directory', facts: { configFile: configFileOf('dir /var/lib/redis'), data: dataOf() } },
      {
        name: 'a cache that saves nothing',
        facts: {
          info: { value: { aof_enabled: '0', 'cmdstat_config|set': 'calls=1,usec=20' } },
          config: { value: { values: { save: '', appendonly: 'no', 'enable-protected-configs': 'yes' } } },
          data: changed,
        },
      },
    ],
  },
});
