import { namespace, projectFolder, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

/** This machine's own Redis must not be in use. `ip netns exec` keeps these mounts to itself. */
const unusedPackage = [
  'sh',
  '-ec',
  'for each in /etc/systemd/system /var/lib/redis; do [ ! -d $each ] || mount -t tmpfs none $each; done; exec "$@"',
  'sh',
];

export default scenario({
  name: 'the code gives one client an address, and its worker none',
  needs: ['namespaces'],
  arrange: async (world) => {
    const app = namespace(world);
    const password = world.secret();
    const { port } = await startServer(world, {
      config: { bind: '0.0.0.0', requirepass: password, appendonly: 'yes' },
      through: app.exec,
      host: app.inside,
      login: { password },
    });
    const project = projectFolder(world, {
      'requirements.txt': 'arq\n',
      'config.py': `from arq.connections import RedisSettings
REDIS = RedisSettings(host="127.0.0.1", port=${port}, password="${password}")\n`,
      'tasks.py': 'from arq import cron\nclass WorkerSettings:\n    functions = []\n',
    });
    return {
      project,
      through: [...app.exec, ...unusedPackage],
      expect: { root: 'app/other-address', says: ['tasks.py:2', 'config.py:2'] },
    };
  },
});
