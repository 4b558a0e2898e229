const redisTool = /(?<=^|[ (])redis-(?=(?:cli|check-aof|check-rdb) )/g;

/** A command line for a machine that has the programs of Valkey only under their own names. A container has its own. */
export const withValkeyTools = (line: string): string =>
  /\b(docker|podman|kubectl) /.test(line) ? line : line.replace(redisTool, 'valkey-');
