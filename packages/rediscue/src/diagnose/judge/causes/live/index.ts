export * from './clients.ts';
export * from './containers.ts';
export * from './named-primary.ts';
export * from './pods.ts';
export * from './reach.ts';
export * from './server.ts';
export * from './topology.ts';
export * from './unit.ts';
