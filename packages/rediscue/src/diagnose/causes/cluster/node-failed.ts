import { addressText } from '../../../common/address.ts';
import { defineCause } from '../define.ts';
import { administer, diagnoseServer, fix, startAgain } from '../fixes/index.ts';
import { clusterNodeAt, nodeId, nodeSeen } from '../topology-examples.ts';
import { announcedBy, clusterViews, endpointOfNode, isNodeGone } from './nodes.ts';

const [a, b, c] = ['192.0.2.11:6379', '192.0.2.12:6379', '192.0.2.13:6379'] as const;

export default defineCause({
  code: 'cluster/node-failed',
  scope: 'target',
  title: 'A cluster node without slots has failed',
  meaning:
    'No keys are lost with this node, but the cluster has less protection. If another node fails, some keys may ' +
    'become unavailable.',
  detection:
    'The cluster reports a node as failed, or has lost the connection to it and Rediscue cannot reach it either. ' +
    'The node owns no slots, or no longer owns any.',
  advice:
    'Start the node again: it comes back as a replica. If it is gone for good, remove it with CLUSTER FORGET on ' +
    'every node.',
  source: 'redis.io, "Redis cluster specification", failure detection',
  needs: ['cluster'],
  explains: [
    'cluster/no-replica',
    'network/nothing-listening',
    'network/filtered',
    'network/unreachable',
    'process/not-running',
  ],
  reach: 'target',
  detect: (target) => {
    const views = clusterViews(target);
    const [first] = views;
    if (!first) return null;
    const gone = new Map(
      views.flatMap((each) =>
        each.view.nodes
          .filter((node) => node.slots === 0 && isNodeGone(node, each))
          .map((node) => [node.id, node] as const),
      ),
    );
    // If another node lists it as an owner of slots, cluster/slots-uncovered reports it.
    for (const { view } of views) for (const node of view.nodes) if (node.slots > 0) gone.delete(node.id);
    if (gone.size === 0) return null;
    const all = [...gone.values()];
    const names = all.map((node) => addressText(announcedBy(node, first.at)));
    return {
      summary:
        `${all.length === 1 ? 'The cluster node' : 'The cluster nodes'} ${names.join(', ')} ` +
        `${all.length === 1 ? 'has failed. It owns' : 'have failed. They own'} no slots.`,
      evidence: { probe: 'cluster', subject: first.at.subject },
      concerns: all.map((node) => endpointOfNode(node, first.at)?.subject ?? addressText(node)),
      remedies: [
        startAgain(target, names.join(', ')),
        fix(
          `If ${all.length === 1 ? 'it is' : 'they are'} gone for good, remove ` +
            `${all.length === 1 ? 'it' : 'them'} from the cluster on every other node`,
          all.flatMap((node) =>
            views.flatMap(({ at, view }) =>
              view.nodes.some(({ id, myself }) => id === node.id && !myself)
                ? [administer(at, 'CLUSTER', 'FORGET', node.id)]
                : [],
            ),
          ),
          { isConditional: true },
        ),
        names.map((name) => fix(`Check ${name}`, diagnoseServer(target, name))),
      ],
    };
  },
  examples: {
    bad: [
      {
        name: 'a former primary has failed, and its replica took over',
        facts: {
          endpoints: {
            [a]: clusterNodeAt(
              a,
              [
                nodeSeen(a, { slots: 8192 }),
                nodeSeen(b, { slots: 8192 }),
                nodeSeen(c, { flags: ['master', 'fail'], linkState: 'disconnected' }),
              ],
              { entry: true },
            ),
          },
        },
      },
      {
        name: 'a replica has failed',
        facts: {
          endpoints: {
            [a]: clusterNodeAt(
              a,
              [
                nodeSeen(a, { slots: 8192 }),
                nodeSeen(b, { slots: 8192 }),
                nodeSeen(c, {
                  role: 'replica',
                  primaryId: nodeId(a),
                  flags: ['slave', 'fail'],
                  linkState: 'disconnected',
                }),
              ],
              { entry: true },
            ),
          },
        },
      },
    ],
    good: [
      {
        name: 'all nodes are healthy',
        facts: {
          endpoints: {
            [a]: clusterNodeAt(
              a,
              [
                nodeSeen(a, { slots: 8192 }),
                nodeSeen(b, { slots: 8192 }),
                nodeSeen(c, { role: 'replica', primaryId: nodeId(a), flags: ['slave'] }),
              ],
              { entry: true },
            ),
          },
        },
      },
    ],
  },
});
