import type { Topology } from '../stack.ts';
import type { Deployment } from './deployment.ts';
import { renderErrors } from './errors.ts';
import type { EarlierStack, Format, RenderResult, SecretReader, StackFormat } from './format.ts';
import { checksumsFile, type PasswordChanges, passwordChanges } from './passwords.ts';
import { hasProxy } from './server/proxy.ts';

/**
 * Renders into a folder whose stack may be running. Throws `render/needs-stop` for a change that can't be made one
 * server at a time, unless the user stops the stack for it.
 */
export function renderChange(
  format: Format,
  description: Deployment,
  existing: SecretReader,
  { isStopped = false } = {},
): RenderResult {
  const { stack } = format;
  if (stack === undefined) return format.render(description, existing);
  const earlier = stack.earlier(existing, description);
  const hadProxy = earlier !== null && hasProxy(stack, earlier, existing);
  const switchesProxy = earlier !== null && hadProxy !== description.proxy;
  const found = passwordChanges(existing, hadProxy && description.proxy);
  const isClone = earlier !== null && found.isEmpty && !isStopped;
  // The proxy has a password of its own, which changes the set of secrets.
  if (isClone && (stack.withoutSecrets === undefined || switchesProxy)) throw renderErrors.needsStop(noSecrets);
  const passwords = isClone ? { ...found, revoked: [], isChanged: false } : found;
  const version =
    (earlier?.passwordsVersion ?? 1) + (switchesProxy || (earlier !== null && passwords.isChanged) ? 1 : 0);
  const addsProxy = switchesProxy && description.proxy;
  const deployment = { ...description, addsProxy, passwords: { version, previous: passwords.previous } };
  const rendered = format.render(deployment, existing);
  const files = [...rendered.files, checksumsFile(deployment, rendered.files, existing)];
  if (earlier === null) return { ...rendered, files };

  const obstacle = obstacleOf(shapeOf(earlier, stack, existing), deployment, passwords);
  // An obstacle's hint says to add --stopped, which in a clone also replaces all passwords.
  if (obstacle !== null && !isStopped) throw renderErrors.needsStop(isClone ? noSecrets : obstacle);
  if (isClone)
    return {
      files: files.filter(({ secret }) => !secret),
      byHand: [
        `${noSecrets.why}, so none were made. ${noSecrets.right}`,
        ...(stack.withoutSecrets === 'apply' ? (stack.rollingSteps?.(deployment, earlier) ?? []) : []),
      ],
      next: [],
      lacksSecrets: true,
    };
  // Without its passwords, the stack is new to this machine.
  const apply = (obstacle === null && !found.isEmpty && stack.restart) || rendered.next;
  return {
    files,
    byHand: [
      ...rendered.byHand,
      ...passwordSteps(passwords),
      ...(switchesProxy && !addsProxy ? [proxyRemoved(deployment)] : []),
      ...(earlier.tls === deployment.tls
        ? []
        : [`Switch TLS ${deployment.tls ? 'on' : 'off'} in your app when the servers start again.`]),
      ...(obstacle === null ? (stack.rollingSteps?.(deployment, earlier) ?? []) : []),
    ],
    next: [...(obstacle === null ? [] : stack.stop(deployment)), ...apply],
  };
}

/** Makes passwords in a fresh clone, for a machine that doesn't have the stack. */
export function renderClone(format: Format, description: Deployment, existing: SecretReader): RenderResult {
  const rendered = renderChange(format, description, existing, { isStopped: true });
  const warning =
    'This clone had no passwords, so secrets/ has new ones. To deploy a stack that has run before, replace ' +
    'secrets/ with the one that it was deployed from, and render again.';
  return { ...rendered, byHand: [warning, ...rendered.byHand] };
}

interface Shape extends EarlierStack {
  topology: Topology;
  primaries: number;
}

function shapeOf(earlier: EarlierStack, { serverFolder }: StackFormat, existing: SecretReader): Shape {
  if (!/^cluster-enabled yes$/m.test(existing(`${serverFolder}/redis.conf`) ?? ''))
    return { ...earlier, topology: earlier.servers > 1 ? 'replicated' : 'standalone', primaries: 1 };
  const [, primaries = '3'] = /^primaries=(\d+)$/m.exec(existing(`${serverFolder}/cluster.sh`) ?? '') ?? [];
  return { ...earlier, topology: 'cluster', primaries: Number(primaries) };
}

const noSecrets = {
  why: "secrets/ lacks this stack's passwords, as in a fresh clone. New ones would lock out your app",
  right:
    'To deploy from here, copy secrets/ from the folder that the stack was deployed from, and render again. If the ' +
    'stack has never run, or its passwords are lost, add --stopped to get new ones.',
};
const moveData =
  'Render a second stack with another stack.deploy.name into another folder (--out), and move the data with ' +
  '`rediscue backup create` and `rediscue backup restore`. If this stack has never run, add --stopped.';
const stopFirst = 'Add --stopped. It prints the commands that stop the stack and start it again with its data.';

/** The first reason why the servers can't restart one by one, and what to do instead. */
function obstacleOf(
  earlier: Shape,
  { topology, primaries, replicas, tls, hosts }: Deployment,
  { revoked }: PasswordChanges,
): { why: string; right: string } | null {
  const servers = primaries * (1 + replicas);
  if (earlier.topology !== topology && (earlier.topology !== 'standalone' || topology === 'cluster'))
    return { why: `stack.topology: a ${earlier.topology} stack can't become a ${topology} one`, right: moveData };
  if (earlier.primaries !== primaries)
    return {
      why: `stack.primaries: the cluster has ${earlier.primaries}, and rendering doesn't move keys to other primaries`,
      right: moveData,
    };
  if (topology === 'cluster' && servers < earlier.servers)
    return { why: 'stack.replicas: the removed servers may hold all copies of some keys', right: moveData };
  // A machine's place in the list names its servers, and so their data folders.
  const moved = earlier.hosts?.slice(0, hosts.length).find((host, at) => hosts.includes(host) && hosts[at] !== host);
  if (moved !== undefined)
    return {
      why: `stack.deploy.hosts: ${moved} has another place in the list, so its servers would start without their data`,
      right:
        `Keep the order ${earlier.hosts?.join(', ')}. Add new machines at the end, and fill a gap with a new machine ` +
        'or the last one. If this stack has never run, add --stopped.',
    };
  // A single server can't restart without an outage anyway.
  if (earlier.servers === 1) return null;
  if (earlier.tls !== tls)
    return { why: "stack.tls: servers with TLS and servers without it can't connect to each other", right: stopFirst };
  if (earlier.servers > 2 && servers === 2)
    return {
      why: 'stack.replicas: the running primary would refuse writes while its only replica restarts',
      right: `Make sure that one of the first two servers is the primary. ${stopFirst}`,
    };
  const [user] = revoked.filter((name) => name !== 'app');
  if (user === undefined) return null;
  return {
    why: `secrets/${user} has changed, and the running servers only know the old password`,
    right:
      `Put the old password into secrets/${user}.previous, and render again: then both work while the servers ` +
      'restart. Or add --stopped, and stop the stack first.',
  };
}

const proxyRemoved = ({ sentinels }: Deployment): string =>
  'The proxy is removed. Before you apply this, point every app that uses it ' +
  `to the ${sentinels > 0 ? 'Sentinels' : 'servers'}.`;

function passwordSteps({ previous, revoked }: PasswordChanges): string[] {
  const files = previous.map((name) => `secrets/${name}.previous`).join(', ');
  return [
    ...(revoked.includes('app')
      ? [
          "Your app's old password stops working as the servers restart. To keep it until the app has the new one, " +
            'put it into secrets/app.previous and render again.',
        ]
      : []),
    ...(previous.length === 0
      ? []
      : [
          'The old passwords still work. When all servers and Sentinels have restarted and every client has the new ' +
            `ones, delete ${files}, render again, and apply that too.`,
        ]),
  ];
}
