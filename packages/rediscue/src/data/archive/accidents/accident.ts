/** A restore to a time also brings back what came just after it, so it goes back this much further. */
export const marginMs = 200;

/** Something after which a person may want data back. */
export interface Accident {
  kind:
    | 'flushall'
    | 'flushdb'
    /** Two databases changed places. */
    | 'swapdb'
    /** Many keys were deleted by DEL or UNLINK. Servers delete expired and evicted keys in the same way. */
    | 'deleted'
    /** The number of keys fell, and no command above explains it. */
    | 'drop'
    /** Another primary took over, or the server restarted. */
    | 'failover'
    /** The archive has no writes between the end of one history and the next backup. */
    | 'gap'
    /** A restore replaced all data. */
    | 'restore';
  /** Unix times in milliseconds: when it began and ended. */
  at: number;
  until: number;
  /** Only if the clock was set back over the time just before it: which occurrence of that time it is, from 1. */
  occurrence?: number | undefined;
  /** Null: not known, or it concerns all databases. */
  database: number | null;
  /** Only for `swapdb`: the two databases. */
  swapped?: [number, number];
  /** The pattern that the deleted keys' names share: `user:*`. */
  pattern: string | null;
  /** How many commands did it. */
  commands: number;
  /** Keys that these commands name; null if they name none. */
  named: number | null;
  /** How many keys the server had in all databases just before it and just after it, to 5 %; null: not known. */
  keysBefore: number | null;
  keysAfter: number | null;
  /** Just before it: the place in the server's history. Null in clusters, whose parts have no common one. */
  position: { replicationId: string; offset: number } | null;
}
