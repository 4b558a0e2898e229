import type { Facts } from '../facts/index.ts';
import type { TargetRequest } from './targets/request.ts';

export interface DiagnoseRequest extends TargetRequest {
  /** Whether it also sees what runs on this machine. A person and their assistant want that, the agent doesn't. */
  surveys?: boolean;
  /** A person asks, whose app may run on another machine or as another user. */
  mayRunElsewhere?: boolean;
  /** Judge saved facts instead of gathering new ones. */
  facts?: Facts;
}
