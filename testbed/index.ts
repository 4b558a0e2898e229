export { startApplication } from './application.ts';
export { chromiumProgram, KeyboardUser, openBrowser } from './browser.ts';
export { type Capability, can, capabilities } from './capabilities.ts';
export { Authority, tlsOnly } from './certificates.ts';
export { Client } from './client.ts';
export { ComposeProject } from './compose.ts';
export { composeLabels, Engine, startEngine } from './containers.ts';
export { crowdedCore, limitCpu, preferCpu } from './cpu-group.ts';
export { damagedLog, damagedSnapshot, failsToStart } from './damage.ts';
export { eventually } from './eventually.ts';
export { overwrite } from './files.ts';
export { KubernetesServer } from './kubernetes/server.ts';
export { leaksIn } from './leaks.ts';
export { listenApart } from './listen-apart.ts';
export { type Listener, listen, listenHttp, listenNames, listenSlowly, strangers } from './listeners.ts';
export { type Managed, type ManagedName, startImitation, startManaged } from './managed/index.ts';
export { Stranger, startEngineDouble } from './neighbours.ts';
export { type Namespace, namespace, smallDisk } from './network.ts';
export { nodeOf, npmPackage } from './npm-packages.ts';
export { type ObjectStore, startObjectStore } from './object-store.ts';
export { type Service, services } from './object-store-rules.ts';
export { openSlot } from './open-slot.ts';
export { asNobody } from './other-user.ts';
export { freePort, freePortBlock } from './ports.ts';
export { startPostgresql } from './postgresql.ts';
export { nodeProject, projectFolder } from './project.ts';
export { startProxy } from './proxy.ts';
export { faultsAgainst } from './published-schema.ts';
export { runFolders } from './run-folders.ts';
export { Server, type ServerOptions, serverBinaries, serverBinary, serversOf, startServer } from './server.ts';
export { canSlowDisk, slowDisk, slowSyncs, worldOnDisk } from './slow-disk.ts';
export { hideLibatomic, type SshHost, startSshHost } from './ssh-host.ts';
export {
  detectSoon,
  linkUp,
  patientReplicas,
  patientSentinels,
  startCluster,
  startReplicated,
  startSentinels,
} from './topology.ts';
export { seeded, Workload } from './workload.ts';
export { World } from './world.ts';
