/** A replica that runs and lost its connection: its primary, `by`, no longer names it. */
export interface LostReplica {
  /** Name of the target that it belongs to. */
  target: string;
  host: string;
  port: number;
  by: string;
  /** It wasn't lost when it was last seen. It only counts if its primary can't be reached now. */
  wasLinked?: boolean;
}
