import { describe, expect, test } from 'vitest';
import { read, resources } from './read.fixture.ts';

describe('releases of Spring Boot', () => {
  const built = (version: string) => ({
    'pom.xml':
      '<project><parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId>' +
      `<version>${version}</version></parent><artifactId>spring-boot-starter-data-redis</artifactId></project>`,
  });
  const [old, current] = ['spring.redis.host=cache\nspring.redis.port=6380\n', 'spring.data.redis.host=cache\n'];
  const hostOf = (files: Record<string, string>) =>
    (read(files).uses ?? [])
      .filter(({ means }) => means === 'REDIS_HOST')
      .map(({ variable, fallback, ignored }) => [variable, fallback, ignored?.instead]);
  const properties = `${resources}/application.properties`;

  test.each([
    ['3 reads spring.data.redis', '3.4.1', current, ['SPRING_DATA_REDIS_HOST', 'cache', undefined]],
    ['3 ignores spring.redis', '3.4.1', old, ['SPRING_DATA_REDIS_HOST', 'localhost', 'spring.data.redis.host']],
    ['4 ignores it, too', '4.0.0', old, ['SPRING_DATA_REDIS_HOST', 'localhost', 'spring.data.redis.host']],
    ['2 reads spring.redis', '2.7.18', old, ['SPRING_REDIS_HOST', 'cache', undefined]],
    ['2 ignores spring.data.redis', '2.7.18', current, ['SPRING_REDIS_HOST', 'localhost', 'spring.redis.host']],
  ])('%s', (_, version, text, expected) => {
    expect(hostOf({ ...built(version), [properties]: text })).toEqual([expected]);
  });

  test('code that reads the old name itself gets it', () => {
    const code = { 'src/main/java/Cache.java': '@Value("${spring.redis.host}") String host;' };
    expect(hostOf({ ...built('3.4.1'), ...code, [properties]: old })).toEqual([
      ['SPRING_REDIS_HOST', 'cache', undefined],
    ]);
  });

  test('variables of another release leave the default', () => {
    const compose = { 'compose.yaml': 'services: { api: { environment: { SPRING_REDIS_HOST: redis } } }' };
    expect(hostOf({ ...built('3.4.1'), ...compose })).toEqual([['SPRING_DATA_REDIS_HOST', 'localhost', undefined]]);
    expect(hostOf(built('3.4.1'))).toEqual([]);
  });

  test.each([
    ['3.4.1', 'outside'],
    ['2.3.12', 'within-for-prod'],
  ])('%s: of files beside the program and profiles within it, %s counts', (version, expected) => {
    const key = version.startsWith('3') ? 'spring.data.redis.host' : 'spring.redis.host';
    const files = {
      [properties]: `spring.profiles.active=prod\n${key}=within\n`,
      [`${resources}/application-prod.properties`]: `${key}=within-for-prod\n`,
      'config/application.properties': `${key}=outside\n`,
    };
    expect(hostOf({ ...built(version), ...files }).map(([, host]) => host)).toEqual([expected]);
  });
});

describe('values that are read otherwise than they are written', () => {
  const passwordIn = (name: string, text: string) =>
    (read({ [`${resources}/${name}`]: text }).uses ?? [])
      .filter(({ means }) => means === 'REDIS_PASSWORD')
      .map(({ fallback, altered }) => [fallback, altered !== undefined]);

  test('numbers and switches in YAML', () => {
    expect(passwordIn('application.yml', 'spring.data.redis.password: 000415\n')).toEqual([['269', true]]);
    expect(passwordIn('application.yml', 'spring.data.redis.password: "000415"\n')).toEqual([['000415', false]]);
    expect(passwordIn('application.yml', 'spring.data.redis.password: 415415\n')).toEqual([['415415', false]]);
  });

  test('letters beyond ASCII in properties, but not those of Quarkus', () => {
    expect(passwordIn('application.properties', 'spring.data.redis.password=kä9\n')).toEqual([['kÃ¤9', true]]);
    expect(passwordIn('application.properties', 'spring.data.redis.password=k\\u00e49\n')).toEqual([['kä9', false]]);
    expect(passwordIn('application.properties', 'quarkus.redis.password=kä9\n')).toEqual([['kä9', false]]);
  });
});
