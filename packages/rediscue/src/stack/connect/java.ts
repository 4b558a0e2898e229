import { primaryName } from '../stack.ts';
import { type ClientRecipe, each, lines } from './recipe.ts';

/** Lettuce, because it reads a PEM file. Other libraries need a Java key store. */
export const java: ClientRecipe = {
  name: 'java',
  aliases: ['lettuce', 'spring', 'spring-boot', 'jvm', 'kotlin', 'scala', 'jedis', 'redisson'],
  title: 'Java with Lettuce',
  install: 'io.lettuce:lettuce-core',
  code: (access) => {
    const { topology, host, tls, entryPoints } = access;
    const encrypted = tls ? '.withSsl(true)' : '';
    const at = (host: string, port: number | undefined) =>
      `RedisURI.builder().withHost("${host}").withPort(${port}).withAuthentication(user, password)${encrypted}.build()`;
    const client = topology === 'cluster' ? 'RedisClusterClient' : 'RedisClient';
    const uris = {
      standalone: [`var uri = ${at(host, entryPoints[0]?.port)};`],
      replicated: [
        `var uri = RedisURI.builder().withSentinelMasterId("${primaryName}").withAuthentication(user, ` +
          `password)${encrypted}`,
        ...entryPoints.map(({ port }) => `    .withSentinel(${at(host, port)})`),
        '    .build();',
      ],
      cluster: [`var uri = List.of(`, `    ${each(access, at, ',\n    ')});`],
    }[topology];
    const options = topology === 'cluster' ? 'ClusterClientOptions' : 'ClientOptions';
    return lines(
      'import io.lettuce.core.*;',
      topology === 'cluster' && 'import io.lettuce.core.cluster.*;',
      tls && 'import java.io.File;',
      topology === 'cluster' && 'import java.util.List;',
      '',
      'var user = System.getenv("REDIS_USERNAME");',
      'var password = System.getenv("REDIS_PASSWORD").toCharArray();',
      ...uris,
      `var client = ${client}.create(uri);`,
      tls && 'var authority = new File(System.getenv("REDIS_TLS_CA_FILE"));',
      tls &&
        `client.setOptions(${options}` +
          '.builder().sslOptions(SslOptions.builder().trustManager(authority).build()).build());',
      'var redis = client.connect().sync();',
    );
  },
};
