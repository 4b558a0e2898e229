/** Official images only, with their full version: with a moving tag, any restart could change a running stack. */
export const defaultImage = 'redis:8.10.2-alpine';
export const proxyImage = 'haproxy:3.4.11-alpine';
export const postgresImage = 'postgres:18.4-alpine';
