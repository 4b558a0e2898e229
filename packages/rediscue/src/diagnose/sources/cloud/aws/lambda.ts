import { list, text } from '../facts/json.ts';
import { partsOf } from './caches.ts';
import type { Inquiry } from './inquiry.ts';
import type { Runner } from './runner.ts';

/** Functions with their variables: a list holds all that is needed. */
export async function readFunctions(inquiry: Inquiry, isWanted: (name: string) => boolean): Promise<Runner[]> {
  const { entries: functions } = await inquiry.all('functions of Lambda', async (next) => {
    const query = { MaxItems: '50', ...(next === undefined ? {} : { Marker: next }) };
    const answer = await inquiry.client.get('lambda', '/2015-03-31/functions/', query);
    return { entries: list(answer, 'Functions'), next: text(answer, 'NextMarker') };
  });
  return functions.flatMap((says): Runner[] => {
    const name = text(says, 'FunctionName') ?? '';
    if (!isWanted(name)) return [];
    const { services, revisions } = partsOf(says);
    return [
      {
        name,
        kind: 'lambda',
        service: services[0] ?? null,
        variables: revisions.flatMap(({ variables }) => variables),
        // Its own code reads secrets, and may do that in any way.
        references: new Map(),
        reader: null,
        answers: [{ command: `lambda get-function-configuration --function-name ${name}`, says }],
        runs: [],
        cluster: null,
        isStuck: false,
      },
    ];
  });
}
