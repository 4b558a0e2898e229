import { expect, test } from 'vitest';
import { eventually, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { AgentOfTest, askUntil } from './agent.ts';
import { listen } from './notices/listeners/listen.ts';

test('a waiting update is one message, also after a restart of the agent, and no page', async () => {
  await using world = new World();
  await using hook = await listen({ answer: () => ({ status: 200 }) });
  const server = await startServer(world);
  const folder = projectFolder(world, {
    '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\nHOOK=${hook.address}\n`,
    'compose.yaml': 'services:\n  jobs:\n    image: redis:7.4.2\n',
    'rediscue.yaml': 'watch: { notify: [{ service: webhook, urlEnv: HOOK }] }\n',
  });
  // An agent that is killed before it has read the answer sends the very same message again. A new one has a new time.
  const messages = () =>
    [...new Set(hook.accepted)].filter((body) => body.includes('CVE-2025-49844')).map((body) => JSON.parse(body));

  const first = await AgentOfTest.start(world, folder);
  await eventually('the message arrives', () => messages().length > 0, { withinMs: 200_000 });
  await first.kill();
  const second = await AgentOfTest.start(world, folder);
  await server.stop('SIGKILL');
  // The page needs a diagnosis of its own, which has the update again.
  await askUntil('it pages for the server', () => hook.accepted.some((body) => JSON.parse(body).wake === 'page'));
  expect(messages()).toMatchObject([{ event: 'opened', wake: 'ticket' }]);
  await second.kill();
});
