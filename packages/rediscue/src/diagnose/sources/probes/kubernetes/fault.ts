/** Why the API, or a part of it, could not be used. The message is a clause without secrets. */
export type FaultKind =
  | 'kubeconfig'
  | 'credentials'
  | 'unauthorized'
  | 'forbidden'
  | 'not-found'
  | 'unreachable'
  | 'tls'
  | 'timed-out'
  | 'not-kubernetes'
  | 'too-large'
  | 'failed';

export class ClusterFault extends Error {
  readonly kind: FaultKind;
  constructor(kind: FaultKind, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = 'ClusterFault';
    this.kind = kind;
  }
}

/** Every other request would fail in the same way. */
export const isTotal = ({ kind }: ClusterFault): boolean =>
  !['forbidden', 'not-found', 'too-large', 'failed'].includes(kind);
