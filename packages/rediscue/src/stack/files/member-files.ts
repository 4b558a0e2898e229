import { type Member, primaryName, type Stack } from '../stack.ts';
import { type Directive, type DirectiveEdit, withDirectives, writtenDirectives } from './directives.ts';
import { withoutTls } from './listening.ts';
import { nodeConfiguration } from './node-configuration.ts';
import type { Secrets } from './secrets.ts';
import { sentinelConfiguration } from './sentinel-configuration.ts';

export interface MemberContext {
  stack: Stack;
  secrets: Secrets;
  version: readonly number[];
  /** The member's working folder. */
  data: string;
  /** A server has already run there, and may have left data. */
  isUsed: boolean;
}

interface RevisedFile {
  text: string;
  edits: DirectiveEdit[];
}

/** A node's redis.conf: a new one, or the existing one with the current settings. */
export function revisedNode(node: Member, existing: string | null, context: MemberContext): RevisedFile {
  const { stack, isUsed } = context;
  const wanted = nodeConfiguration(node, context);
  if (existing === null) {
    // Only the initial role. The supervisor and the Sentinels change it later.
    const [first] = stack.nodes;
    const role: Directive[] =
      stack.topology === 'replicated' && node !== first ? [['replicaof', `${stack.host} ${first?.port}`]] : [];
    return { text: writtenDirectives([...wanted, ...role]), edits: [] };
  }
  const basis = stack.tls ? existing : withoutTls(existing);
  const revised = withDirectives(basis, wanted);
  // A server that is started with `appendonly yes` but without a log ignores its snapshot and starts empty. Started
  // with `appendonly no`, it ignores its log and loads the last snapshot. So this setting is only changed on a running
  // server, which then writes the other file.
  if (!isUsed || !revised.edits.some(({ what }) => what === 'appendonly')) return revised;
  return {
    ...revised,
    text: withDirectives(
      basis,
      wanted.filter(([name]) => name !== 'appendonly'),
    ).text,
  };
}

/** A Sentinel's file. It keeps the address of the primary that the Sentinel has learnt. */
export function revisedSentinel(sentinel: Member, existing: string | null, context: MemberContext): RevisedFile {
  const wanted = sentinelConfiguration(sentinel, context);
  if (existing === null) return { text: writtenDirectives(wanted), edits: [] };
  const monitor = `sentinel monitor ${primaryName}`;
  const [, known] = new RegExp(`^${monitor} (\\S+ \\d+) \\d+`, 'm').exec(existing) ?? [];
  return withDirectives(
    context.stack.tls ? existing : withoutTls(existing),
    known === undefined
      ? wanted
      : wanted.map((each) => (each[0] === monitor ? [monitor, `${known} ${context.stack.quorum}`] : each)),
  );
}
