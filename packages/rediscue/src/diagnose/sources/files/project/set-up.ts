import type { Address } from '../../../../common/network/address.ts';
import type { Program } from '../reading.ts';
import type { RawLayer } from './effective-layers.ts';

/** An app that runs on this machine itself, or is taken to. */
export interface HostApp {
  /** The units and processes that run with these settings. */
  names: readonly string[];
  /** Its working folder in the project. */
  folder: string;
  /** The variables that it was started with, the stronger first. Null: they aren't known. */
  layers: readonly RawLayer[] | null;
  /** Those that its command names, by their paths in the project. */
  envFiles: readonly string[];
  isConnectedTo(address: Address): boolean;
}

/** One way to run a project's app. */
export interface SetUp {
  hostApps: readonly HostApp[];
  /** Whether what a file starts is a part of it. */
  has(program: Program): boolean;
}
