import type { ClientLibrary } from './types.ts';

/** Names that Carmine passes over without a word. */
const unread = { url: 'ignored :uri', address: 'ignored :uri', hostname: 'ignored :host', server: 'ignored :host' };

export const carmine = {
  id: 'carmine',
  alone: { address: 'redis://127.0.0.1:6379' },
  options: { ...unread, uri: 'uri', host: 'host', port: 'port', username: 'username', password: 'password', db: 'db' },
} as const satisfies ClientLibrary;
