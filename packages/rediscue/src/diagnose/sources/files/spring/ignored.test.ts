import { describe, expect, test } from 'vitest';
import { read, resources } from './read.fixture.ts';

const ignoredIn = (text: string, more: Record<string, string> = {}) =>
  (read({ 'application.yml': text, ...more }).uses ?? []).flatMap(({ ignored }) =>
    ignored ? [`${ignored.name}: ${ignored.instead}`] : [],
  );
const pom = (version: string) => ({
  'pom.xml':
    '<project><parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>' +
    `<version>${version}</version></parent></project>`,
});

describe('settings below a section where Spring does not look', () => {
  test.each([
    ['proxy:\n  spring:\n    redis:\n      host: cache\n', {}, 'proxy.spring.redis.host: spring.redis.host'],
    [
      'server:\n  port: 80\n  spring:\n    data:\n      redis:\n        url: redis://cache\n',
      {},
      'server.spring.data.redis.url: spring.data.redis.url',
    ],
    [
      'spring:\n  session:\n    redis:\n      host: cache\n',
      pom('3.2.1'),
      'spring.session.redis.host: spring.data.redis.host',
    ],
    ['spring:\n  cache:\n    redis:\n      host: cache\n', pom('2.7.1'), 'spring.cache.redis.host: spring.redis.host'],
  ])('%j', (text, more, expected) => {
    expect(new Set(ignoredIn(text, more))).toEqual(new Set([expected]));
  });

  test.each([
    [
      'the right section is there, too',
      'proxy: { spring: { redis: { host: a } } }\nspring: { redis: { host: b } }\n',
      {},
    ],
    ['a section that says how Redis is used', 'spring: { session: { redis: { namespace: shop } } }\n', {}],
    [
      'a binder of Spring Cloud Stream has settings of its own',
      'spring: { cloud: { stream: { binders: { r: { environment: { spring: { redis: { host: a } } } } } } } }\n',
      {},
    ],
    [
      'code binds the section',
      'shop: { spring: { redis: { host: a } } }\n',
      { 'src/main/java/Shop.java': '@ConfigurationProperties(prefix = "shop")\nclass Shop {}\n' },
    ],
  ])('quiet: %s', (_, text, more) => {
    expect(ignoredIn(text, more)).toEqual([]);
  });

  test('properties', () => {
    const files = { [`${resources}/application.properties`]: 'app.spring.redis.host=cache\n' };
    expect(read(files).uses?.find(({ ignored }) => ignored)?.ignored?.place).toMatchObject({ line: 1 });
  });
});
