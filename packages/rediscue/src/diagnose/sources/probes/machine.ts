// The probes of this machine and its containers. They are loaded while a server's rates are being measured: see
// decision 5.
export { probeApp } from './app/index.ts';
export { probeLoggedAddresses } from './app/logged-addresses.ts';
export { probeElsewhere } from './elsewhere/index.ts';
export { probeLocalReplicas } from './elsewhere/replicas.ts';
export { type Consumers, probeFromContainers, type SeenFrom } from './from-container/index.ts';
export { probeSharedSocket } from './from-container/shared-socket.ts';
export { probeHost } from './host/index.ts';
export { probeIdentity } from './identity/probe.ts';
export { probeRenderedUnits } from './rendered/systemd.ts';
export { findRoute, isHeldByOthers, openEngines, probeRuntime, runningServices } from './runtime/index.ts';
export { findNeighbour } from './runtime/neighbour.ts';
export { throughEngine } from './runtime/own-container.ts';
export { probeInside } from './runtime/probe-inside.ts';
export { isAttachedTo } from './runtime/route.ts';
