import type { FilePlace } from '../../../../facts/index.ts';
import type { Service } from './services.ts';
import type { Store } from './stores.ts';

/** A reference to something that no manifest of the set declares. */
export interface MissingReference {
  kind: 'Secret' | 'ConfigMap' | 'PersistentVolumeClaim' | 'Service' | 'volume';
  name: string;
  by: string;
  place: FilePlace;
  /** It cannot be declared anywhere else either: a key of a Secret that is here, a volume of the same pod. */
  isCertain?: boolean;
}

/** Gives a pod's reader the manifests around it, and takes its problems. */
export interface Lookup {
  store(kind: Store['kind'], name: string): Store | null;
  /** Services that the pod sees. */
  services(): readonly Service[];
  /** The value of a field of the pod where the manifest says it. */
  field(path: string): string | null;
  missing(missing: MissingReference): void;
  problem(place: FilePlace, why: string): void;
  /** Whether some tool fills in `${NAME}` before the manifest is applied. */
  isSubstituted(text: string): boolean;
  isKustomized: boolean;
}
