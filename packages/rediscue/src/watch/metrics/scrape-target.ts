import type { SubjectSamples } from './exposition.ts';

/** Something that is watched, as /scrape knows it. */
export interface ScrapeTarget {
  /** `host:port` first, then what people call it. */
  names: readonly string[];
  /** Its numbers now: those of the last probe, or of a new one where that is long ago. */
  scrape(): SubjectSamples['samples'] | Promise<SubjectSamples['samples']>;
}
