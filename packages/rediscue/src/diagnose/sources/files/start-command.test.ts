import { expect, test } from 'vitest';
import { startCommand } from './start-command.ts';

const scripts = (all: unknown) => JSON.stringify({ scripts: all });

test.each<[Record<string, string>, string | null]>([
  [{ 'package.json': scripts({ dev: 'vite', start: 'node .' }) }, 'npm start'],
  [{ 'package.json': scripts({ dev: 'next dev' }) }, 'npm run dev'],
  [{ 'package.json': scripts({ start: 'node .' }), 'pnpm-lock.yaml': '' }, 'pnpm start'],
  [{ 'package.json': scripts({ dev: 'vite' }), artisan: '' }, 'php artisan serve'],
  [{ 'package.json': scripts({ start: 'webpack' }), 'bin/rails': '' }, 'bin/rails server'],
  [{ 'manage.py': '', Procfile: 'web: gunicorn shop.wsgi\n' }, 'python3 manage.py runserver'],
  [{ Procfile: 'release: ./migrate\r\nweb: gunicorn app:app\r\n', 'app.py': '' }, 'gunicorn app:app'],
  [{ Procfile: 'web: gunicorn app:app -b :$PORT\nworker: celery -A tasks worker\n' }, 'celery -A tasks worker'],
  [{ Procfile: 'web: node a.js; echo more\n' }, null],
  [{ 'go.mod': 'module shop\n', 'main.go': '// Shop.\npackage main\n' }, 'go run .'],
  [{ 'pom.xml': '<project/>' }, null],
  [{ 'package.json': '{ "scripts": ', 'server.js': '' }, 'node server.js'],
  [{ 'package.json': 'null' }, null],
  [{ 'package.json': scripts({ start: 7 }) }, null],
  [{}, null],
])('%j is started by %s', (files, command) => {
  expect(startCommand((file) => files[file] ?? null)).toBe(command);
});
