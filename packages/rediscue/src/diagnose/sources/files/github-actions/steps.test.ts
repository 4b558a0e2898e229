import { describe, expect, test } from 'vitest';
import { dataOf, file, read, steps, summarize } from './read.fixture.ts';

describe('steps', () => {
  test('that use different servers are programs of their own', () => {
    const { programs } = steps(
      '- name: six',
      '  run: a',
      '  env: { REDIS_URL: redis://localhost:1 }',
      '- name: seven',
      '  run: a',
      '  env: { REDIS_URL: redis://localhost:2 }',
      '- run: b',
      '  env: { X: 1 }',
    );
    expect(summarize(programs)).toEqual([
      ['test/six', 'REDIS_URL=redis://localhost:1'],
      ['test/seven', 'REDIS_URL=redis://localhost:2'],
    ]);
  });

  test('set variables in their scripts, for themselves and for later ones', () => {
    const { programs } = steps(
      '- run: |',
      '    # export REDIS_URL=no',
      '    echo "REDIS_HOST=h" >> "$GITHUB_ENV"',
      '    if [ -n "$X" ]; then export REDIS_DB=9; fi',
      '- run: |',
      '    REDIS_URL="redis://$REDIS_HOST:1" npm test',
      '    LOG=1 npm test',
    );
    expect(programs[0]?.layers).toMatchObject([
      {
        origin: { name: 'run', of: 'step 2' },
        variables: [{ name: 'REDIS_URL', value: 'redis://h:1', place: { file, line: 11, column: 22 } }],
      },
      {
        origin: { name: 'GITHUB_ENV', of: null },
        variables: [{ name: 'REDIS_HOST', value: 'h', place: { line: 8, column: 16 } }],
      },
    ]);
  });

  test.each([
    [
      '- run: redis-server --port 7000 --daemonize yes',
      {
        name: 'redis-server',
        runs: 'host',
        command: { value: ['redis-server', '--port', '7000', '--daemonize', 'yes'] },
      },
    ],
    [
      '- run: docker run -d --name r -p 6380:6379 -e A=b redis:7 redis-server --requirepass x',
      {
        name: 'r',
        runs: 'container',
        image: { value: 'redis:7' },
        ports: [{ inside: 6379, outside: 6380 }],
        command: { value: ['redis-server', '--requirepass', 'x'] },
      },
    ],
    [
      '- { uses: supercharge/redis-github-action@1.8.0, with: { redis-port: 6390, redis-password: x } }',
      {
        name: 'redis',
        command: { value: ['redis-server', '--port', '6390', '--requirepass', 'x'] },
        ports: [{ outside: 6390 }],
      },
    ],
    ['- run: sudo service redis-server start', { name: 'redis', runs: 'host', ports: [{ outside: 6379 }] }],
    [
      '- run: sudo apt-get update && sudo apt-get install -y redis-server',
      { name: 'redis', runs: 'host', ports: [{ outside: 6379 }] },
    ],
    ['- uses: shogo82148/actions-setup-redis@v1', { name: 'redis', ports: [{ outside: 6379 }] }],
  ])('may start a server: %s', (line, expected) => {
    // biome-ignore format: a list to read
    expect(steps(line).programs[1]).toMatchObject({ ...expected, reachedAs: ['localhost', '127.0.0.1'] });
  });

  test.each([
    '- run: docker run alpine',
    '- run: docker run oliver006/redis_exporter',
    '- run: redis-cli ping',
    '- run: ./src/redis-server test all',
    '- run: redis-server --version',
    '- run: apt-get install redis-tools',
    '- run: echo redis-server',
    '- { uses: actions/cache@v4 }',
  ])('start none: %s', (line) => {
    expect(steps(line).programs).toHaveLength(1);
  });

  test.each([
    ['a/b/c@v1', 'a/b/c', 'repository'],
    ['./local', './local', 'local'],
    ['docker://alpine:3', 'alpine:3', 'docker'],
  ])('%s', (uses, action, kind) => {
    expect(dataOf(steps(`- uses: ${uses}`).objects.at(-1)).uses).toEqual({ action, kind });
  });

  test('are shown without secrets', () => {
    const { objects } = steps(
      '- run: |',
      '    curl -u me:hunter2 -H "Authorization: Bearer hunter2" https://x:hunter2@h',
      '    export REDISCLI_AUTH=hunter2 API_TOKEN=hunter2 DB_PASSWORD="hunter2 hunter2"',
      "    redis-cli -a hunter2 --pass 'hunter2' ping > out",
      '    redis-cli -a $PASSWORD ping; login --token ${{ secrets.TOKEN }}',
      '- uses: a/b@v1',
      '  with: { password: hunter2, token: "${{ secrets.X }}", args: --password hunter2 }',
    );
    const shown = JSON.stringify(objects);
    expect(shown).not.toContain('hunter2');
    expect(shown).toContain('redis-cli -a $PASSWORD ping; login --token ${{ secrets.TOKEN }}');
    expect(shown).toContain('ping > out');
  });

  test('a shell of another kind sets nothing', () => {
    expect(steps('- run: REDIS_URL=x y', '  shell: pwsh').programs[0]?.layers).toEqual([]);
  });
});

describe('scripts that do not exist', () => {
  const packages = { 'package.json': '{"scripts": {"lint": "x"}}', 'web/package.json': '{"scripts": {"build": "x"}}' };
  const missing = (...lines: string[]) =>
    read(
      ['on: push', 'jobs:', '  test:', '    runs-on: x', '    steps:', ...lines.map((line) => `      ${line}`)].join(
        '\n',
      ),
      packages,
    ).dangling.map(({ name }) => name);
  const checkout = '- uses: actions/checkout@v4';

  test('are reported with their place', () => {
    const text = [
      'jobs:',
      '  test:',
      '    steps:',
      `      ${checkout}`,
      '      - name: Lint',
      '        run: |',
      '          npm ci',
      '          npm run lnt',
    ].join('\n');
    expect(read(text, packages).dangling).toEqual([
      { kind: 'script', name: 'lnt', by: 'Lint of test', place: { file, line: 8, column: 11 } },
    ]);
  });

  test.each([
    [[checkout, '- run: npm run lint'], []],
    [[checkout, '- run: npm run build'], ['build']],
    [[checkout, '- run: npm run build', '  working-directory: web'], []],
    [[checkout, '- run: cd web && npm run lint'], ['lint']],
    [[checkout, '- run: npm run ${{ matrix.task }}'], []],
    [[checkout, '- run: npm run build', '  working-directory: ${{ matrix.dir }}'], []],
    [[checkout, '- run: npm run build', '  working-directory: nowhere'], []],
    [['- run: npm run build'], []],
    [[checkout, '  with: { repository: a/b }', '- run: npm run build'], []],
    [[checkout, '- run: git checkout v1', '- run: npm run build'], []],
  ])('%j', (lines, names) => {
    expect(missing(...lines)).toEqual(names);
  });

  test("the directory may be the job's or the workflow's", () => {
    const text = [
      'defaults: { run: { working-directory: web } }',
      'jobs:',
      '  test:',
      '    steps:',
      `      ${checkout}`,
      '      - run: npm run lint',
    ].join('\n');
    expect(read(text, packages).dangling.map(({ name }) => name)).toEqual(['lint']);
  });
});
