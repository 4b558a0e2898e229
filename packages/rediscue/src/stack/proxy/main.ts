// The proxy's program: `main.ts FOLDER`. The supervisor starts it, and starts it again when it exits.
import { secretsOf } from '../files/secrets.ts';
import { layout as layoutOf } from '../layout.ts';
import { markOwn } from '../processes/marked.ts';
import { listeningOn, proxyProgram } from '../processes/members.ts';
import type { Stack } from '../stack.ts';
import { readState } from '../state-file.ts';
import { PrimaryFinder } from './primary-finder.ts';
import { Relay } from './relay.ts';

process.title = proxyProgram;
const [folder = ''] = process.argv.slice(2);
const layout = layoutOf(folder);
const stack = readState<Stack>(layout.stack);
if (stack?.proxy === undefined) throw new Error(`${layout.stack} has no proxy`);
const { supervisor } = await secretsOf(folder);
const relay = new Relay(stack.host, new PrimaryFinder(stack, layout, supervisor));
const { port } = stack.proxy;
relay.listen(port, () => markOwn(layout, listeningOn(port)));
