import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  eventually,
  freePort,
  projectFolder,
  type Server,
  startReplicated,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { assistant, dataIn, protocols } from './assistant.ts';

interface Found {
  status: string;
  causes: { code: string; evidence: string[]; data: { summary: string; fixes: { commands: string[] }[] } }[];
  proof: { id: string; data: string }[];
}

let world: World;
let folder: string;
let assistants: Awaited<ReturnType<typeof assistant>>[];
beforeAll(async () => {
  world = new World();
  folder = projectFolder(world, {});
  assistants = await Promise.all(
    protocols.map((protocol) => assistant(world, folder, { protocol, startsTwice: true })),
  );
});
afterAll(async () => {
  await Promise.all(assistants.map((each) => each.close()));
  await world.end();
});

/** Each returns the port in the app's settings. */
const faults: Record<string, () => Promise<number>> = {
  'network/nothing-listening': freePort,
  'auth/password-missing': async () => {
    const password = world.secret();
    return (await startServer(world, { config: { requirepass: password }, login: { password } })).port;
  },
  'memory/full-noeviction': async () => {
    const server = await startServer(world, { config: { maxmemory: '4mb' } });
    const client = await server.client();
    for (let id = 0; (await client.refusal('SET', `cart:${id}`, 'x'.repeat(10_000))) === null; id++);
    client.close();
    return server.port;
  },
  'process/unresponsive': async () => {
    const server = await startServer(world);
    server.child?.kill('SIGSTOP');
    return server.port;
  },
  // No test key is written, and yet it is known that writes are refused.
  'replication/write-to-replica': async () => (await startReplicated(world)).replicas[0]?.port ?? 0,
  'persistence/writes-blocked': async () => {
    const server = await startServer(world, { config: { save: '3600 1' } });
    await failToSave(server);
    return server.port;
  },
};

/** Where the snapshot belongs, there is a folder. */
async function failToSave(server: Server): Promise<void> {
  mkdirSync(join(server.folder, 'data', 'dump.rdb', 'x'), { recursive: true });
  const client = await server.client();
  await client.call('SET', 'a', '1');
  await client.call('BGSAVE');
  await eventually('writes are refused', async () => (await client.refusal('SET', 'a', '2')) !== null);
  client.close();
}

test.each(Object.entries(faults))('an assistant finds it, and what proves it: %s', async (code, make) => {
  const port = await make();
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://127.0.0.1:${port}/0\n`);
  await Promise.all(
    assistants.map(async (asking) => {
      const { text, content } = await asking.call<Found>('diagnose');
      expect(dataIn(text)).toEqual(content);
      const [cause] = content.causes;
      expect(cause).toMatchObject({ code, data: { summary: expect.stringContaining(String(port)) } });
      expect(cause?.data.fixes.length).toBeGreaterThan(0);
      const [first = ''] = cause?.evidence ?? [];
      expect(content.proof.map(({ id }) => id)).toContain(first);
      const proof = await asking.call<{ data: string }>('explain', { id: first });
      expect(proof.content.data).toContain(String(port));
    }),
  );
});

test("an assistant gets the project's part of what runs, and no other server", async () => {
  const [own, other] = await Promise.all([startServer(world), startServer(world)]);
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://127.0.0.1:${own.port}/0\n`);
  const [asking] = assistants;
  const { content } =
    (await asking?.call<{ evidence: string; running: { data: { servers: string[] } } }>('diagnose')) ?? {};
  expect(content?.running.data.servers).toEqual([expect.stringContaining(`checked as 127.0.0.1:${own.port}`)]);
  const whole = await asking?.call<{ data: string }>('explain', { id: `${content?.evidence}.running` });
  expect(whole?.content.data).toContain(String(own.port));
  expect(whole?.content.data).not.toContain(String(other.port));
});
