// What went wrong on the platform, each as one change of one file: the code that names it, and both texts.
const compose = 'compose.yml';

export const defects = [
  {
    code: 'memory/policy-misfit',
    file: 'redis/redis.conf',
    sound: 'maxmemory-policy noeviction',
    broken: 'maxmemory-policy allkeys-lru',
  },
  { code: 'container/memory-limit-below-maxmemory', file: compose, sound: 'memory: 1536m', broken: 'memory: 512m' },
  {
    code: 'auth/health-check-blind',
    file: compose,
    sound: '"redis-cli ping | grep -qx PONG"]',
    broken: '"redis-cli ping"]',
  },
  { code: 'container/mutable-image', file: compose, sound: 'image: redis:8.2.13', broken: 'image: redis:latest' },
  {
    code: 'security/published-on-all-interfaces',
    file: compose,
    sound: '"127.0.0.1:6379:6379"',
    broken: '"6379:6379"',
  },
  {
    code: 'security/default-credentials',
    file: compose,
    sound: 'GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:?}',
    broken: 'GF_SECURITY_ADMIN_PASSWORD: admin',
  },
  {
    code: 'container/reference-undeclared',
    file: compose,
    sound: '    networks: [backend]\n\nnetworks:',
    broken: '    networks: [monitoring]\n\nnetworks:',
  },
];
