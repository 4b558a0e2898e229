import { describe, expect, test } from 'vitest';
import { named, readCompose, shown, variable } from './compose.fixture.ts';

describe('include', () => {
  test('short and long, with own folder and .env, and the outer file on top', () => {
    const { programs, problems } = readCompose({
      'compose.yml':
        'include:\n  - redis/compose.yml\n  - path: [db/a.yml, db/b.yml]\n    project_directory: .\n    ' +
        'env_file: db/own.env\nservices: {redis: {restart: always}, api: {image: a}}\n',
      'redis/compose.yml': 'services: {redis: {image: "redis:${V}", env_file: r.env, volumes: ["./data:/data"]}}',
      'redis/.env': 'V=7\nW=redis\n',
      'redis/r.env': 'X=1\n',
      'db/a.yml': 'services: {db: {image: "pg:${V}", volumes: ["./data:/data"]}}',
      'db/b.yml': 'services: {db: {restart: "no"}}',
      'db/own.env': 'V=16\n',
    });
    expect(problems).toEqual([]);
    expect(programs.map(({ name, group }) => `${name} ${group}`).toSorted()).toEqual([
      'api shop@.',
      'db shop@.',
      'redis shop@.',
    ]);
    const redis = named(programs, 'redis', 'shop@.');
    expect([redis.image?.value, redis.restart?.value, redis.mounts[0]?.source, variable(redis, 'X')?.value]).toEqual([
      'redis:7',
      'always',
      'redis/data',
      '1',
    ]);
    const db = named(programs, 'db');
    expect([db.image?.value, db.restart?.value, db.mounts[0]?.source]).toEqual(['pg:16', 'no', 'data']);
  });

  test("an included file's name isn't the project's", () => {
    const { programs } = readCompose({
      'compose.yml': 'include: [a/compose.yml]\n',
      'a/compose.yml': 'name: redis\nservices: {redis: {image: redis}}\n',
    });
    expect(programs.map(({ group }) => group)).toEqual(['shop@.']);
  });

  test('the outer variables win over an included .env', () => {
    const files = {
      'compose.yml': 'include: [a/compose.yml]\nservices: {}\n',
      'a/compose.yml': 'services: {x: {image: "i:${V}"}}',
      'a/.env': 'V=inner\n',
      '.env': 'V=outer\n',
    };
    expect(named(readCompose(files).programs, 'x', 'shop@.').image?.value).toBe('i:outer');
  });

  test('what is not there, elsewhere, or a ring is reported, and the rest counts', () => {
    const { programs, problems } = readCompose({
      'compose.yml': 'include: [gone.yml, "oci://x/y", a.yml]\nservices: {api: {image: a}}\n',
      'a.yml': 'include: [compose.yml]\nservices: {b: {image: b}}\n',
    });
    expect(programs.map(({ name }) => name)).toEqual(['b', 'api']);
    expect(problems.map(({ place }) => shown(place)).toSorted()).toEqual([
      'a.yml:1:11',
      'compose.yml:1:11',
      'compose.yml:1:21',
    ]);
  });
});

describe('extends', () => {
  test('of the same file, another one and on, with paths of their own folder', () => {
    const { programs, dangling, problems } = readCompose({
      'docker-compose.yml':
        'services:\n  a:\n    extends: b\n    environment: {X: a}\n  b:\n    extends: {file: ' +
        'common/docker-compose.common.yml, service: base}\n    environment: [Y=b]\n',
      'common/docker-compose.common.yml':
        'services: {base: {build: ., env_file: c.env, environment: {X: base, Y: base, Z: "${Z}"}, networks: ' +
        '[n]}}\nnetworks: {n: }\n',
      'common/c.env': 'Q=1\n',
      '.env': 'Z=outer\n',
      'common/.env': 'Z=inner\n',
    });
    expect(programs.map(({ name, group }) => `${name} ${group}`)).toEqual(['a shop@.', 'b shop@.']);
    const a = named(programs, 'a');
    expect(['X', 'Y', 'Z', 'Q'].map((name) => variable(a, name)?.value)).toEqual(['a', 'b', 'outer', '1']);
    expect(a.folder).toBe('common');
    // Networks are not taken over from the other file: the reference leads nowhere, and compose refuses it.
    expect(dangling?.map(({ kind, name, by }) => `${kind} ${name} ${by}`)).toEqual(['network n a', 'network n b']);
    expect(problems).toEqual([]);
  });

  test('rings are reported', () => {
    const { programs, problems } = readCompose({
      'compose.yml': 'services: {a: {extends: b, image: x}, b: {extends: {service: a}}}',
    });
    expect(programs).toHaveLength(2);
    expect(problems).toMatchObject([{ why: 'the service extends itself' }]);
  });
});
