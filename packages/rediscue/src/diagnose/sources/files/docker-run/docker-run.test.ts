import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { dockerRunReader } from './index.ts';

const read = (texts: Record<string, string>) => {
  const files = filesOf(texts);
  return dockerRunReader.read(files.paths.filter(dockerRunReader.detect), files).programs ?? [];
};

test('options in all their forms, and variables of the file', () => {
  const [server, app] = read({
    Makefile:
      'NET = shop\nup:\n\t@docker run -dp 6380:6379 --name=cache --network $(NET) valkey/valkey:8 --maxmemory 1gb\n' +
      'app:\n\tdocker run -it --rm \\\n\t\t-eREDIS_HOST=cache --net $(NET) \\\n\t\tshop:1 npm start\n',
  });
  expect(server).toMatchObject({
    name: 'cache',
    image: { value: 'valkey/valkey:8' },
    command: { value: ['--maxmemory', '1gb'] },
    ports: [{ inside: 6379, outside: 6380, address: null }],
    networks: [{ name: 'shop' }],
    place: { line: 3 },
  });
  expect(app).toMatchObject({
    name: 'app',
    command: { value: ['npm', 'start'] },
    layers: [{ variables: [{ name: 'REDIS_HOST', value: 'cache', place: { line: 6 } }] }],
    networks: [{ name: 'shop' }],
  });
});

test('links give names, and lead to one container alone', () => {
  const [server, linked, other] = read({
    'run.sh':
      'docker run -d --name shop-redis redis\ndocker run --link shop-redis:redis a\n' +
      'docker run -e REDIS_HOST=redis b\n',
  });
  const names = (program = server) => program?.networks.map(({ name }) => name) ?? [];
  expect(server?.reachedAs).toEqual(['shop-redis', 'redis']);
  expect(names(linked)).toContain(names()[0]);
  expect(names(other)).not.toContain(names()[0]);
});

test('an image is built from a folder, and from that of the image that it begins with', () => {
  const [, app] = read({
    'ci/build.sh': 'docker build -t shop/base:1 .\n(cd api && docker build -t shop/api -f Dockerfile.api .)\n',
    'run.sh': 'docker run -d redis:7\ndocker run -d shop/api:latest\n',
    Dockerfile: 'FROM node:24\nCOPY . .\n',
    'api/Dockerfile.api': 'FROM shop/base:1\n',
  });
  expect(app).toMatchObject({
    folder: 'api',
    dockerfile: 'api/Dockerfile.api',
    bases: [{ folder: '.', dockerfile: 'Dockerfile' }],
  });
});

test('no server, application or network is made up', () => {
  expect(
    read({
      'a.sh':
        '# docker run -d redis\necho "docker run -d redis"\ndocker run --rm --network x redis redis-cli -h redis\n' +
        'docker run --rm -v $PWD:/src linter:1\ndocker run -e REDIS_HOST=redis shop:1 python missing.py\n',
    }),
  ).toEqual([]);
  const [app] = read({ 'a.sh': 'docker run $OPTIONS -e REDIS_HOST=redis shop:1\n' });
  expect(app).toMatchObject({ networks: [], layers: [{ isUnread: true }] });
});
