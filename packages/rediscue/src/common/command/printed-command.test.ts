import { expect, test } from 'vitest';
import { commandFor, documentFor, projectsRedis, splitAdvice, textFor, type WhichRedis } from './printed-command.ts';

const cache: WhichRedis = { ...projectsRedis, target: 'cache' };
const inPods: WhichRedis = { ...cache, context: 'prod', namespace: 'shop' };
const everything: WhichRedis = { ...inPods, project: 'my shop', program: 'npx rediscue' };

test.each([
  ['Set one: rediscue run set-app-password', ' --target cache'],
  ['    rediscue acl plan app +get', ' --target cache'],
  ['  What helps:   rediscue run', ' --target cache'],
  ['See who is connected: rediscue diagnose -v', ' cache'],
  ['  rediscue keys', ' cache'],
  ['Back it up first: rediscue backup create', ' cache'],
  ['Then: rediscue backup restore latest', ' --to cache'],
  ['Restore each: rediscue backup restore latest --dir data', ''],
  ['Do it: rediscue config apply hz=20 --target other', ''],
  ['  Undo it:      rediscue undo config-1', ''],
  ['Do exactly this: rediscue run --plan 1a2b', ''],
  ['See which commands it runs: rediscue top', ' cache'],
  ['See the servers: rediscue status', ' --target cache'],
  ["rediscue keys delete 'a --to b'", ' cache'],
  ['rediscue failover --dir stack', ''],
  ['Start it: rediscue up', ''],
  ['rediscue history lists all runs.', ''],
  ["  rediscue keys expire 'a b' --in 1d --dry-run", ' cache'],
  ["  rediscue keys expire 'a b' other --in 1d", ''],
  ['  rediscue top --window 5s', ' cache'],
  ['  rediscue diagnose -- npm start', ''],
  ['  rediscue diagnose --service web', ''],
  ['  rediscue run restart-service --set cloud=railway', ''],
  ['  rediscue run fix', ''],
  ['End the pause: rediscue pause end', ''],
  ["  cd '/srv/my shop' && rediscue run stop-writes", ' --target cache'],
])('%s', (line, added) => {
  expect(textFor(`Before\n${line}\nAfter\n`, cache)).toBe(`Before\n${line}${added}\nAfter\n`);
});

test.each([
  ['See: rediscue cli CONFIG GET "*"', 'See: rediscue cli --target cache CONFIG GET "*"'],
  ['  \x1b[36mrediscue keys\x1b[39m', '  \x1b[36mrediscue keys cache\x1b[39m'],
  ['  rediscue diagnose --fix', '  rediscue diagnose --fix cache'],
  ['  rediscue keys --json | jq . > keys.json', '  rediscue keys --json cache | jq . > keys.json'],
  ['Find out why: rediscue diagnose.', 'Find out why: rediscue diagnose cache.'],
  ['Run `rediscue backup create`. Then go on.', 'Run `rediscue backup create cache`. Then go on.'],
  ['As root: sudo rediscue drill zone', 'As root: sudo rediscue drill zone --target cache'],
])('the target has its place in %j', (text, complete) => {
  expect(textFor(text, cache)).toBe(complete);
});

test.each([
  '  rediscue keys        35 MiB  20,000  never',
  '  string   12 KiB   rediscue run stop-writes',
  '     104 B  todo: rediscue keys  hash (listpack)',
  "Delete the keys 'note: rediscue run'",
  '`rediscue top` and `rediscue watch` keep showing any Redis.',
  'Run `rediscue diagnose` with its URL.',
  'rediscue watch logs in as app, and would see less',
  'rediscue: error: no target',
  'Wrote rediscue.yaml',
])('%j is no command to paste', (text) => {
  expect(textFor(text, everything)).toBe(text);
});

test('a target is one word for a shell', () => {
  const target = "my $& 'cache'";
  expect(textFor('rediscue run', { ...cache, target })).toBe(`rediscue run --target 'my $& '\\''cache'\\'''`);
});

test.each([
  ['rediscue keys', "npx rediscue keys cache --context prod --namespace shop --project 'my shop'"],
  ['rediscue undo run-1', "npx rediscue undo run-1 --context prod --namespace shop --project 'my shop'"],
  ['rediscue top redis://127.0.0.1:7000', "npx rediscue top redis://127.0.0.1:7000 --project 'my shop'"],
  ['rediscue exec -- npm start', "npx rediscue exec --project 'my shop' -- npm start"],
  ['rediscue explain memory/near-limit', 'npx rediscue explain memory/near-limit'],
  ['cd shop && rediscue audit', 'cd shop && npx rediscue audit'],
  ['rediscue acl rotate app', `echo "'acl rotate' has no --context, so it can't reach this Redis"`],
  ['cd shop && rediscue archive', `echo "'archive' has no --context, so it can't reach this Redis"`],
])('%s gets what it takes, once', (line, complete) => {
  expect(textFor(line, everything)).toBe(complete);
  expect(textFor(complete, everything)).toBe(complete);
  const plain = commandFor(line, inPods);
  expect(commandFor(plain, inPods)).toBe(plain);
});

test('in a document, only our own advice changes', () => {
  const line = 'rediscue keys';
  const data = { key: line, command: line, evidence: [{ commands: [line] }], lines: [line] };
  expect(documentFor({ ...data, steps: [{ commands: [line] }] }, { ...cache, program: 'npx rediscue' })).toEqual({
    ...data,
    steps: [{ commands: ['rediscue keys cache'] }],
  });
});

test('in a document, the next step and the advice of a finding mean that Redis', () => {
  const document = (target: string) => ({
    harm: [{ next: { title: 'See what takes the memory', command: `rediscue keys${target}` } }],
    findings: [{ advice: `For the cause, run \`rediscue diagnose${target}\`` }],
  });
  expect(documentFor(document(''), cache)).toEqual(document(' cache'));
});

test('a line of many quoted words that is no command is left as it is', () => {
  const line = `rediscue keys delete${" $'a'".repeat(200)} "`;
  expect(textFor(line, cache)).toBe(line);
});

test('a pipeline that ends a line of advice stays whole', () => {
  const command = 'du -xh /data | sort -h';
  expect(splitAdvice(`See what fills it: ${command}`)).toEqual({ words: 'See what fills it:', command });
});

test('commands for a found server keep its password', () => {
  const found = { confs: [{ url: 'redis://127.0.0.1:6379', conf: '/etc/redis/redis.conf' }], withSudo: true };
  const lines = [
    ['  rediscue keys redis://127.0.0.1:6379/0', '  sudo rediscue keys /etc/redis/redis.conf'],
    [
      '  sudo rediscue run stop --target redis://127.0.0.1:6379',
      '  sudo rediscue run stop --target /etc/redis/redis.conf',
    ],
    ['Details: rediscue diagnose -v', 'Details: sudo rediscue diagnose -v'],
    ['  rediscue diagnose redis://127.0.0.1:6380', '  sudo rediscue diagnose redis://127.0.0.1:6380'],
    ['  rediscue diagnose -- npm start', '  rediscue diagnose -- npm start'],
    ['  rediscue explain memory/full-noeviction', '  rediscue explain memory/full-noeviction'],
  ] as const;
  for (const [line, expected] of lines) expect(textFor(line, { ...projectsRedis, found })).toBe(expected);
});
