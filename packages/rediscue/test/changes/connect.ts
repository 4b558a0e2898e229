import { Redis } from 'ioredis';

export const host = '127.0.0.1';

/** Nothing is sent twice or later, so a reply always belongs to the command that was sent. */
export const once = {
  lazyConnect: true,
  enableOfflineQueue: false,
  enableReadyCheck: false,
  autoResendUnfulfilledCommands: false,
  maxRetriesPerRequest: 0,
  retryStrategy: () => null,
  commandTimeout: 20_000,
  protocol: 2,
} as const;

export interface Access {
  logins: readonly (readonly [user: string, password: string])[];
  tls?: { ca: Buffer };
}

/** Runs `work` on a new connection, with the first of `logins` that the server accepts. */
export async function withServer<Result>(
  port: number,
  { logins, tls }: Access,
  work: (redis: Redis) => Promise<Result>,
): Promise<Result> {
  const redis = new Redis({ ...once, ...(tls && { tls }), host, port, disableClientInfo: true });
  redis.on('error', () => undefined);
  try {
    await redis.connect();
    for (const [user, password] of logins) if ((await redis.auth(user, password).catch(() => null)) === 'OK') break;
    return await work(redis);
  } finally {
    redis.disconnect();
  }
}

export async function infoOf(redis: Redis): Promise<Record<string, string>> {
  const lines = (await redis.info()).matchAll(/^(\w+):(.*)$/gm);
  return Object.fromEntries([...lines].map(([, name, value]) => [name, value]));
}

/** The cluster client of ioredis may wait for ever while a node is down. */
export async function within<Result>(ms: number, work: Promise<Result>): Promise<Result> {
  const { promise, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => reject(new Error(`no answer within ${ms / 1000} s`)), ms);
  try {
    return await Promise.race([work, promise]);
  } finally {
    clearTimeout(timer);
  }
}
