/** Official images only, with their full version: with a moving tag, any restart could change a running stack. */
export const defaultImage = 'redis:8.10.5-alpine';
export const proxyImage = 'haproxy:3.4.11-alpine';
export const postgresImage = 'postgres:18.4-alpine';

/** The first image in a rendered file, which is that of the servers. */
export const imageIn = (text: string | null): string | undefined =>
  /^[ -]*image: ["']?([\w./:@-]+)/m.exec(text ?? '')?.[1];
