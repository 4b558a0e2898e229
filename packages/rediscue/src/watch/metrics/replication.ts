import { infoParts } from '../../redis/index.ts';
import { numberIn } from './info-line.ts';
import type { Sample } from './sample.ts';

/** A primary's samples about its replicas, and a replica's about its primary. */
export function replicationSamples(texts: ReadonlyMap<string, string>): Sample[] {
  const samples: Sample[] = [];
  const add = (name: string, labels: Record<string, string>, written: string | undefined) => {
    const value = written === undefined ? undefined : numberIn(written);
    if (value !== undefined) samples.push({ name: `redis_${name}`, labels, value });
  };
  for (const [field, value] of texts) {
    if (!/^slave\d+$/.test(field)) continue;
    const parts = infoParts(value);
    const labels = {
      slave_ip: parts.get('ip') ?? '',
      slave_port: parts.get('port') ?? '',
      slave_state: parts.get('state') ?? '',
    };
    add('connected_slave_offset_bytes', labels, parts.get('offset'));
    add('connected_slave_lag_seconds', labels, parts.get('lag'));
  }
  // KeyDB has several primaries: `master_1_host` and so on.
  for (const [field, host] of texts) {
    const prefix = /^(master(?:_\d+)?)_host$/.exec(field)?.[1];
    if (prefix === undefined) continue;
    const labels = { master_host: host, master_port: texts.get(`${prefix}_port`) ?? '' };
    const link = texts.get(`${prefix}_link_status`);
    if (link !== undefined) add('master_link_up', labels, link === 'up' ? '1' : '0');
    add('master_last_io_seconds_ago', labels, texts.get(`${prefix}_last_io_seconds_ago`));
    add('master_sync_in_progress', labels, texts.get(`${prefix}_sync_in_progress`));
    if (prefix !== 'master') continue;
    add('slave_repl_offset', labels, texts.get('slave_repl_offset'));
    add('slave_info', { ...labels, read_only: texts.get('slave_read_only') ?? '' }, '1');
  }
  return samples;
}
