import type { PlaceLook } from '../../../../facts/index.ts';

/** The question for the process inside, on its standard input. Contains no secret. */
export interface Question {
  host: string;
  port: number;
  tls: boolean;
  /** Addresses of the name in the container's hosts file. */
  fromHostsFile: readonly string[];
  resolver: ResolverFile;
  /** It exits by itself after this many milliseconds. */
  endMs: number;
}

/** The relevant settings of a resolv.conf. */
export interface ResolverFile {
  nameServers: readonly string[];
  search: readonly string[];
  /** For names with fewer dots, the search list comes first. */
  dots: number;
}

/** Its answer, on its standard output. */
export type ContainerAnswer = Pick<PlaceLook, 'hasInterface' | 'byHostsFile' | 'resolve' | 'connect' | 'speak'>;
