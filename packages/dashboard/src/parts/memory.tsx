import type { Usage } from '../../../rediscue/src/watch/servers/contract.ts';
import { amount } from './numbers.ts';

/** A table cell with the memory in use and its limit. */
export const Memory = ({ usage: { memoryBytes, maxMemoryBytes } }: { usage: Usage }) => (
  <>
    {amount(memoryBytes, 'bytes')}
    {memoryBytes !== null && maxMemoryBytes !== null && (
      <span class="faint opt"> of {amount(maxMemoryBytes, 'bytes')}</span>
    )}
  </>
);
