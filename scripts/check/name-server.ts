import { answerUnknownNames } from '../../testbed/machine-network.ts';

await answerUnknownNames();
