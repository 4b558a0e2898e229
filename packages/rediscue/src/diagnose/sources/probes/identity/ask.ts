import type { Reply } from '../../../../redis/index.ts';
import type { Endpoint } from '../../../../redis/target/index.ts';

export interface Answers {
  /** None if the connection or the login fails. */
  replies: Reply[];
  /** Our end of the connection, as `host:port`. */
  ownAddress: string | null;
  /** The IP address of its other end. */
  remoteHost: string | null;
  /** Nothing listens there. */
  isRefused: boolean;
}

/** Sends commands over a new connection. */
export type Ask = (endpoint: Endpoint, ...commands: string[][]) => Promise<Answers>;
