import { residentBytes } from '../../common/os/own-process.ts';
import { version } from '../../common/version.ts';
import type { Sample } from './sample.ts';

/** The agent's own metrics, with the names that every Prometheus client uses. */
export function ownSamples(): Sample[] {
  const { user, system } = process.cpuUsage();
  const resident = residentBytes();
  return [
    { name: 'rediscue_build_info', labels: { version, node: process.version }, value: 1 },
    { name: 'process_cpu_seconds_total', value: (user + system) / 1e6 },
    ...(resident === null ? [] : [{ name: 'process_resident_memory_bytes', value: resident }]),
    { name: 'process_start_time_seconds', value: Math.round(Date.now() / 1000 - process.uptime()) },
  ];
}
