import { describe, expect, test } from 'vitest';
import { named, readCompose, service } from './compose.fixture.ts';

describe('ports', () => {
  const ports = (list: string) =>
    service(`ports: ${list}`).ports.map(({ address, outside, inside }) => `${address ?? '*'} ${outside} ${inside}`);
  test.each([
    ['["6379:6379"]', ['* 6379 6379']],
    ['[6379]', ['* null 6379']],
    ['["127.0.0.1:6380:6379/tcp"]', ['127.0.0.1 6380 6379']],
    ['["0.0.0.0:1:2"]', ['* 1 2']],
    ['["[::1]:1:2", "::1:3:4"]', ['::1 1 2', '::1 3 4']],
    ['["127.0.0.1::6379"]', ['127.0.0.1 null 6379']],
    ['["53:53/udp"]', []],
    ['["7000-7002:8000-8002"]', ['* 7000 8000', '* 7001 8001', '* 7002 8002']],
    ['["${P:-6379}:6379"]', ['* 6379 6379']],
    ['[{target: 6379, published: "6380", host_ip: 127.0.0.1, protocol: tcp}]', ['127.0.0.1 6380 6379']],
    ['[{target: 80}]', ['* null 80']],
  ])('%s', (list, shownPorts) => {
    expect(ports(list)).toEqual(shownPorts);
  });

  test('what is exposed counts once, and what is no port is reported', () => {
    expect(
      service('expose: ["6379", 80]\n    ports: ["80:80"]').ports.map(({ inside, outside }) => [inside, outside]),
    ).toEqual([
      [80, 80],
      [6379, null],
    ]);
    const reading = readCompose({
      'compose.yml': 'services: {a: {image: x, ports: ["a:b", "${P}:70000", "1-3:1-2", "80:80"]}}',
    });
    expect(reading.problems.filter(({ refusal }) => !refusal)).toHaveLength(3);
    expect(reading.problems.filter(({ refusal }) => refusal?.fault === 'bad-port')).toHaveLength(1);
    expect(reading.programs[0]?.ports).toHaveLength(1);
  });
});

describe('networks', () => {
  test('the implicit default, lists, maps with aliases, names to be reached by', () => {
    expect(service('user: x').networks).toMatchObject([{ name: 'default', aliases: [] }]);
    const { programs } = readCompose({
      'compose.yml':
        'services:\n  redis:\n    image: r\n    container_name: shop-redis\n    hostname: cachehost\n    ' +
        'networks: {back: {aliases: [cache]}, default: }\n  api:\n    image: a\n    networks: [back]\n    links: ' +
        '["redis:store"]\nnetworks: {back: }\n',
    });
    const redis = named(programs, 'redis');
    expect(redis.networks.map(({ name, aliases }) => [name, ...aliases])).toEqual([['back', 'cache'], ['default']]);
    expect(redis.reachedAs).toEqual(['redis', 'shop-redis', 'cachehost', 'cache', 'store']);
    expect(named(programs, 'api').networks.map(({ name }) => name)).toEqual(['back']);
  });

  test('network modes', () => {
    expect(service('network_mode: host')).toMatchObject({ hostNetwork: true, networks: [] });
    const reading = readCompose({
      'compose.yml':
        'services: {a: {image: x, network_mode: "service:vpn"}, vpn: {image: v, networks: [out]}, alone: {image: ' +
        'y, network_mode: none}, lost: {image: z, network_mode: "service:gone"}}\nnetworks: {out: }\n',
    });
    expect(named(reading.programs, 'a').networks.map(({ name }) => name)).toEqual(['out']);
    expect(named(reading.programs, 'alone').networks.map(({ name }) => name)).toEqual(['none of alone']);
    expect(reading.objects?.find(({ kind }) => kind === 'compose-shared-network')).toMatchObject({
      name: 'a',
      place: { line: 1 },
    });
    expect(reading.dangling).toMatchObject([{ kind: 'service', name: 'gone', by: 'lost' }]);
  });

  test('dependencies', () => {
    expect(service('depends_on: [a, b]').dependsOn.map(({ name, condition }) => [name, condition])).toEqual([
      ['a', null],
      ['b', null],
    ]);
    expect(service('depends_on: {a: {condition: service_healthy}}').dependsOn).toMatchObject([
      { name: 'a', condition: 'service_healthy' },
    ]);
  });
});

describe('mounts', () => {
  const text = `services:
  api:
    image: a
    volumes:
      - ./conf/redis.conf:/etc/redis.conf:ro
      - ../shared:/shared
      - ~/keys:/keys
      - /var/run/docker.sock:/var/run/docker.sock
      - data:/data
      - /anonymous
      - {type: bind, source: ./here.conf, target: /h, read_only: true}
      - {type: tmpfs, target: /t}
    tmpfs: /run:size=1m
    secrets: [pw, {source: other, target: /x}]
    configs: [conf]
volumes: {data: {external: true}}
secrets: {pw: {file: ./pw.txt}, other: {environment: OTHER}}
configs: {conf: {content: "port 1"}}
`;
  test('of all kinds', () => {
    const { programs, objects } = readCompose({ 'app/compose.yml': text, 'app/here.conf': '', 'app/pw.txt': 'x' });
    expect(
      programs[0]?.mounts.map(
        ({ kind, source, target, readOnly }) => `${kind} ${source} ${target}${readOnly ? ' ro' : ''}`,
      ),
    ).toEqual([
      'bind app/conf/redis.conf /etc/redis.conf ro',
      'bind shared /shared',
      'bind ~/keys /keys',
      'bind /var/run/docker.sock /var/run/docker.sock',
      'volume data /data',
      'volume null /anonymous',
      'bind app/here.conf /h ro',
      'tmpfs null /t',
      'tmpfs null /run',
      'secret app/pw.txt /run/secrets/pw ro',
      'secret other /x ro',
      'config conf /conf ro',
    ]);
    expect(objects?.map(({ kind, name }) => `${kind} ${name}`)).toEqual([
      'compose-project app',
      'compose-volume data',
      'compose-secret pw',
      'compose-secret other',
      'compose-config conf',
    ]);
  });

  test('a file that is not there is dangling; folders, sockets and what is elsewhere are not', () => {
    const { dangling } = readCompose({
      'compose.yml':
        'services: {a: {image: x, volumes: ["./redis.conf:/r", "./data:/data", "./conf.d:/etc/conf.d", ' +
        '"./s.sock:/s", "/etc/x.conf:/x", "~/y.conf:/y", "./Caddyfile:/c", "${D}/z.conf:/z", ' +
        '"./.env:/app/.env"], secrets: [s]}}\nsecrets: {s: {file: ./s.txt}}\n',
      '.env': '',
    });
    expect(dangling?.map(({ kind, name, by }) => `${kind} ${name} ${by}`)).toEqual([
      'mount-source redis.conf a',
      'mount-source Caddyfile a',
      'mount-source s.txt secret s',
    ]);
  });
});
