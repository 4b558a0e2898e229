import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { can, projectFolder, World } from '../../../../../testbed/index.ts';
import { rediscue } from '../../../test/run.ts';
import { unitText } from './unit.ts';

test.skipIf(!can('systemd'))('systemd takes the unit, whatever the folders are called', async () => {
  await using world = new World();
  const said = (name: string, edit = (text: string) => text) => {
    const folder = projectFolder(world, { 'rediscue.js': '' }, name);
    const unit = unitText({ folder, node: process.execPath, program: join(folder, 'rediscue.js'), user: 'root' });
    const file = join(world.folder, 'rediscue-watch.service');
    writeFileSync(file, edit(unit));
    return world.run('sh', ['-c', 'systemd-analyze verify "$1" 2>&1', 'sh', file]);
  };
  for (const name of ['shop', `a "b" 'c' %h $HOME \\n é`]) expect(said(name), name).toBe('');
  expect(said('shop', (text) => text.replace('UMask', 'UMasc'))).toContain('UMasc');
  expect(unitText({ folder: '/a %h', node: '/n', program: '/a "b" $c %h\\x', user: 'u' })).toContain(
    'WorkingDirectory=/a %%h\nExecStart=/n "/a \\"b\\" $$c %%h\\\\x" watch\n',
  );
});

test.skipIf(!can('users'))('a user without a name is given by number', async () => {
  await using world = new World();
  const mayRead = ['--inh-caps=+dac_override', '--ambient-caps=+dac_override'];
  const through = ['setpriv', '--reuid=54321', '--clear-groups', ...mayRead];
  const { stdout, stderr } = await rediscue(world, ['watch', 'unit'], { through });
  expect(stdout, stderr).toContain('\nUser=54321\n');
});
