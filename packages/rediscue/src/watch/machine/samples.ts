import type { Evidence } from '../../diagnose/report/contract.ts';
import type { FactData } from '../../facts/index.ts';
import type { Sample } from '../metrics/sample.ts';

/**
 * Samples of the agent's machine from a diagnosis, with node exporter's names: the memory, and the disks that hold
 * Redis data. Empty if no server runs on it.
 */
export function machineSamples(evidence: readonly Evidence[]): Sample[] {
  const samples = new Map<string, Sample>();
  const add = (name: string, value: number | null, mountpoint = '') => {
    const labels = mountpoint === '' ? {} : { labels: { mountpoint } };
    if (value !== null) samples.set(`${name} ${mountpoint}`, { name, value, ...labels });
  };
  for (const { probe, data } of evidence)
    if (probe === 'kernel') {
      const { platform, memoryAvailableBytes, memoryTotalBytes, memoryKills = null } = data as FactData<'kernel'>;
      // Other systems call memory used that they would give back.
      if (platform !== 'linux') continue;
      add('node_memory_MemAvailable_bytes', memoryAvailableBytes);
      add('node_memory_MemTotal_bytes', memoryTotalBytes);
      add('node_vmstat_oom_kill', memoryKills);
    } else if (probe === 'data') {
      const { directory, freeBytes, totalBytes } = data as FactData<'data'>;
      add('node_filesystem_avail_bytes', freeBytes, directory);
      add('node_filesystem_size_bytes', totalBytes, directory);
    }
  return [...samples.values()];
}
