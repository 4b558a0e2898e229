import type { FilePlace } from '../../../../facts/index.ts';
import type { TerraformValue } from './values.ts';

/** Which plan something belongs to: two of them share nothing but files. */
interface PlanScope {
  /** Folder of the root module. */
  root: string;
  variant: string | null;
}

export interface TerraformBlock {
  type: string;
  attributes: ReadonlyMap<string, TerraformValue>;
  blocks: readonly TerraformBlock[];
  /** A dynamic block whose number of copies is not known: it may be there or not. */
  maybe: boolean;
  place: FilePlace;
}

export interface TerraformResource extends PlanScope {
  type: string;
  name: string;
  /** In the root module: `module.redis.google_redis_instance.main`. */
  address: string;
  mode: 'managed' | 'data';
  /** Folder of the module that declares it. */
  folder: string;
  /** All files of that folder could be read in full. */
  complete: boolean;
  /** `aws.west` of `provider = aws.west`; null: its type's own. */
  provider: string | null;
  attributes: ReadonlyMap<string, TerraformValue>;
  blocks: readonly TerraformBlock[];
  /** Where each attribute's name is. */
  names: ReadonlyMap<string, FilePlace>;
}

/** How a service reaches private addresses. */
export interface NetworkAccess {
  /** `none`: it has no route; `maybe`: the files don't show it. */
  state: 'none' | 'connector' | 'direct' | 'maybe';
  connector: TerraformValue | null;
  network: TerraformValue | null;
  subnetwork: TerraformValue | null;
  egress: TerraformValue | null;
  place: FilePlace;
}
