import type { Files } from '../reading.ts';
import { isWithin } from './app-root.ts';
import type { Consumer } from './consumer.ts';

/** Calls of the clients for Pub/Sub, and libraries that use it by themselves. */
const calls = new RegExp(
  String.raw`\.p?subscribe\(|\.publish\(|\.pubsub\(|\bPSubscribe\(|\.Subscribe\(|\.Publish\(|GetSubscriber\(|` +
    String.raw`PublishAsync\(|RedisMessageListenerContainer|convertAndSend\(|Redix\.PubSub|Redis::p?subscribe|` +
    String.raw`Redis::publish|socket\.io-redis|@socket\.io/redis|RedisPubSub|from celery import|adapter: redis`,
);
const source = /\.(?:py|[cm]?[jt]sx?|java|kt|scala|rb|php|go|cs|rs|exs?|ya?ml)$/;

/** Its code publishes messages by Redis, or waits for them. */
export const usesChannels = ({ uses, folder }: Consumer, files: Files): boolean =>
  uses.length > 0 &&
  files.paths.some((path) => {
    if (!source.test(path) || !isWithin(path, folder)) return false;
    const text = files.text(path);
    return text !== null && /redis|valkey/i.test(text) && calls.test(text);
  });
