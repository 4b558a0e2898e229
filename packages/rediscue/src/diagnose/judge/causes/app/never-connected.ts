import type { ObjectOf } from '../../../../facts/index.ts';
import { faultInFile } from '../declared/faults.ts';
import { placeText } from '../declared/places.ts';
import { defineFileCause } from '../define.ts';

const project = (version: string, code: string): Record<string, string> => ({
  'package.json': `{"dependencies":{"redis":"${version}","express":"^4.18.2"}}\n`,
  'app.js': code,
});
const made = "const redis = require('redis');\nconst cache = redis.createClient({ url: process.env.REDIS_URL });\n";
const used = 'exports.find = (id) => cache.get(`user:${id}`);\n';

type Client = ObjectOf<'client-without-connect'>;

/** Only `redis` has had versions that connect by themselves: those before 4. */
const needsConnect = ({ data }: Client): boolean => (data.major ?? 0) >= (data.package === 'redis' ? 4 : 1);

/** Before version 7, connect-redis calls the client as it was before version 4. */
const needsLegacyMode = ({ storeMajor, hasLegacyMode }: Client['data']): boolean =>
  (storeMajor ?? 7) < 7 && !hasLegacyMode;

export default defineFileCause({
  code: 'app/never-connected',
  title: 'The application never connects its Redis client',
  meaning:
    'Since version 4, a client of node-redis connects only when the code calls `connect()`. ' +
    'Until then, every command fails with `ClientClosedError: The client is closed`.',
  detection:
    'The code makes a client with `createClient` of node-redis 4 or later, ' +
    'and no code of the project calls `connect()`, or `ready` of `@rediscue/client`.',
  advice: 'Call `connect()` once, where the client is made.',
  source: 'redis/node-redis: docs/v3-to-v4.md',
  inFiles: (project) =>
    project
      .objects('client-without-connect')
      .filter(needsConnect)
      .map(({ name, place, data }) => ({
        ...faultInFile({
          which: [place.file, name],
          summary:
            `The client \`${name}\` (${placeText(place)}) never connects, so every command fails with "The client is ` +
            'closed". Since version 4, node-redis connects only when the code says so.',
          fix:
            `Call \`${name}.connect().catch(console.error)\` after this` +
            (needsLegacyMode(data)
              ? ', and add the option `legacyMode: true`, which connect-redis needs before version 7'
              : ''),
          places: [place],
        }),
        why: 'the client is never connected',
      })),
  examples: {
    bad: [
      {
        name: 'a cache without a call of connect()',
        files: project('^4.6.7', made + used),
        at: 'app.js:2',
        says: '`cache`',
      },
      {
        name: 'TypeScript, beside a database that is connected',
        files: {
          ...project('5.1.0', "require('./store').mongoClient.connect();\n"),
          'store.ts':
            "import { createClient } from 'redis';\nimport { MongoClient } from 'mongodb';\n" +
            'export const mongoClient = new MongoClient(process.env.MONGO_URL);\n' +
            'export const sessions = createClient();\n',
        },
        at: 'store.ts:4',
      },
      {
        name: 'TypeORM connects its database, and not this client',
        files: {
          ...project('^5.1.0', `const { DataSource } = require('typeorm');\n${made}new DataSource({}).initialize();\n`),
        },
        at: 'app.js:3',
      },
      {
        name: 'Redis OM expects an open client',
        files: project('^4.6.7', `const { Client } = require('redis-om');\n${made}new Client().use(cache);\n`),
        at: 'app.js:3',
      },
      {
        name: "`protect` of Rediscue's library doesn't connect",
        files: project('^6.0.0', `const { protect } = require('@rediscue/client');\n${made}protect(cache);\n`),
        at: 'app.js:3',
      },
    ],
    good: [
      {
        name: "`ready` of Rediscue's library connects it",
        files: project('^6.0.0', `const { ready } = require('@rediscue/client');\n${made}ready(cache);\n`),
      },
      { name: 'it is connected', files: project('^4.6.7', `${made}cache.connect().catch(console.error);\n${used}`) },
      {
        name: 'it is called like a client of another service',
        files: project('^4.6.7', "const pool = require('redis').createClient();\npool.connect();\n"),
      },
      { name: 'version 3 connects by itself', files: project('^3.1.2', made + used) },
      {
        name: 'another file connects it',
        files: {
          ...project('^4.6.7', `${made}module.exports = cache;\n`),
          'server.js': "const cache = require('./app');\n\nawait Promise.all([cache].map((each) => each.connect()));\n",
        },
      },
      {
        name: 'the program that starts the application connects it',
        files: {
          ...project('^4.6.7', `${made}module.exports = cache;\n`),
          'bin/www': "#!/usr/bin/env node\nrequire('../app').connect();\n",
        },
      },
      {
        name: 'Keyv connects the client that it is given',
        files: project('^4.6.7', `const KeyvRedis = require('@keyv/redis');\n${made}new KeyvRedis(cache);\n`),
      },
      {
        name: 'Keyv gets the client in another file',
        files: {
          ...project('^4.6.7', `${made}module.exports = cache;\n`),
          'store.js': "const KeyvRedis = require('@keyv/redis');\nmodule.exports = new KeyvRedis(require('./app'));\n",
        },
      },
    ],
  },
});
