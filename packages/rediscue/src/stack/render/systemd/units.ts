import type { Deployment } from '../deployment.ts';
import { secretFilesOf } from '../passwords.ts';
import { stopSeconds } from '../server/times.ts';

/** For every service: only the rights that it needs, and a restart when it exits or the machine restarts. */
export const always = `\
Restart=always
RestartSec=1
TimeoutStopSec=${stopSeconds}
KillMode=mixed
LimitNOFILE=65536
UMask=0077
DynamicUser=yes
StateDirectoryMode=0700
ProtectSystem=strict
ProtectHome=yes
ProtectProc=invisible
ProtectClock=yes
ProtectHostname=yes
ProtectControlGroups=yes
ProtectKernelLogs=yes
ProtectKernelModules=yes
ProtectKernelTunables=yes
PrivateTmp=yes
PrivateDevices=yes
PrivateUsers=yes
NoNewPrivileges=yes
CapabilityBoundingSet=
RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
LockPersonality=yes
MemoryDenyWriteExecute=yes
RemoveIPC=yes
SystemCallArchitectures=native
SystemCallFilter=@system-service
SystemCallFilter=~@privileged`;

const descriptions = { node: 'Redis server %i', sentinel: 'Redis Sentinel %i', proxy: 'HAProxy to the primary' };

interface Unit {
  member: 'node' | 'sentinel' | 'proxy';
  memoryBytes: number;
}

/**
 * For servers and Sentinels, a template: `%i` is the member, `node-1`. systemd reads the passwords and keys, and only
 * this service can see them.
 */
export function unitText(deployment: Deployment, { member, memoryBytes }: Unit): string {
  const { name, tls } = deployment;
  const home = `/etc/rediscue/${name}`;
  const instance = member === 'proxy' ? member : '%i';
  const certificates = member === 'proxy' ? ['ca.crt'] : ['ca.crt', 'tls.crt', 'tls.key'];
  const credentials = [...secretFilesOf(deployment, member), ...(tls ? certificates : [])];
  return `\
[Unit]
Description=${descriptions[member]} of the stack ${name}
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=exec
ExecStart=/bin/sh ${home}/server/start-${member}.sh
EnvironmentFile=${home}/${instance}.env
Environment=REDISCUE_CONFIG=${home}/server REDISCUE_SECRETS=%d REDISCUE_TLS=${tls ? '%d' : ''} \
REDISCUE_DATA=/var/lib/rediscue/${name}/${instance}
StateDirectory=rediscue/${name}/${instance}
${credentials.map((each) => `LoadCredential=${each}:${home}/secrets/${each}`).join('\n')}
MemoryMax=${Math.floor(memoryBytes / 1024 ** 2)}M
${always}

[Install]
WantedBy=multi-user.target
`;
}
