export { type Consumers, probeFromContainers, type SeenFrom } from './probe.ts';
