export { ContainerOutput, type OutputPosition, type SeenContainer } from './container-output.ts';
export { openEngines } from './engines.ts';
export { probeRuntime } from './probe.ts';
export { findRoute, isHeldByOthers } from './route.ts';
export { publishedPorts, runningServices } from './running.ts';
