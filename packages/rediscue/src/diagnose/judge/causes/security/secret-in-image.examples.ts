import type { Examples } from '../example.ts';

const Dockerfile = 'FROM node:26\nCOPY . .\nCMD ["node", "app.js"]\n';
const backups = { 'redis-backups/.gitignore': '*\n', 'redis-backups/redis_backup_20270101/manifest.json': '{}\n' };
const secrets = { 'deploy/compose/.rediscue-render.json': '{}\n', 'deploy/compose/secrets/app': 'u8Zr2Kq0pLw5\n' };
const password = '4be1c07a9d3f5e82'.repeat(4);
const env = { '.env': `REDIS_URL=redis://:${password}@127.0.0.1:6379\n` };

export const examples: Examples = {
  bad: [
    { name: 'backups', files: { Dockerfile, ...backups }, says: 'copies redis-backups into its image' },
    {
      name: 'backups among other files',
      files: { Dockerfile, 'data/redis_backup_20270101/manifest.json': '{}\n' },
      says: 'copies data/redis_* into its image',
    },
    {
      name: 'rendered secrets, with a rule that only fits the top folder',
      files: { Dockerfile, '.dockerignore': 'secrets\n', ...secrets },
      says: 'copies deploy/compose/secrets into its image',
    },
    {
      name: 'an archive, and a Dockerfile in a folder of its own',
      files: { 'docker/Dockerfile': Dockerfile, 'archive/timelines/20270101T000000000Z_0a1b2c-0a1b.json': '{}\n' },
      says: 'copies archive/segments into its image',
    },
    { name: 'an env file with a password', files: { Dockerfile, ...env }, says: 'copies .env into its image' },
    {
      name: 'a redis.conf that is copied on purpose',
      files: { Dockerfile: 'FROM redis:8\nCOPY redis.conf /etc/\n', 'redis.conf': `requirepass ${password}\n` },
      says: 'copies redis.conf into its image',
    },
    { name: 'the folder of runs', files: { Dockerfile, '.rediscue/runs/.gitignore': '*\n' }, says: '.rediscue' },
    {
      name: 'a compose service whose context is above its Dockerfile',
      files: {
        'compose.yaml': 'services:\n  web:\n    build: { context: ., dockerfile: docker/Dockerfile }\n',
        'docker/Dockerfile': Dockerfile,
        ...backups,
      },
    },
  ],
  good: [
    {
      name: 'they are ignored',
      files: { Dockerfile, '.dockerignore': 'redis-backups/\n**/secrets\n', ...backups, ...secrets },
    },
    { name: 'the env file is ignored', files: { Dockerfile, '.dockerignore': '.env*\n', ...env } },
    { name: 'all but the code is ignored', files: { Dockerfile, '.dockerignore': '*\n!src\n', ...backups } },
    { name: 'an archive of something else', files: { Dockerfile, 'archive/timelines/1990.md': '# 1990\n' } },
    { name: 'only the code is copied', files: { Dockerfile: 'FROM node:26\nCOPY src src\n', ...backups } },
    { name: 'they are outside the context', files: { 'api/Dockerfile': Dockerfile, ...backups } },
  ],
};
