import { expect, test } from 'vitest';
import type { ProjectTarget } from '../../run/diagnose/find-targets.ts';
import { agentClock } from './clock.ts';
import { Diagnoses } from './diagnoses.ts';

const found = ['own', 'billed'].map(
  (name) => ({ argument: name, target: { fact: { name }, credentials: {} } }) as ProjectTarget,
);

/** The targets that one diagnosis names; null if there was none. */
async function diagnosed(spared: string[], isUrgent = false): Promise<string[] | null> {
  let named: string[] | null = null;
  const nothing = () => undefined;
  const diagnoses = new Diagnoses({
    session: {
      ask: async (question) => {
        if (!('diagnose' in question)) return { id: 0, targets: found };
        named = [...(question.diagnose.targets ?? [])];
        return { id: 0, error: 'no report' };
      },
    },
    folder: '',
    environment: {},
    targets: [],
    expected: 2,
    clock: agentClock,
    everyMs: () => 60_000,
    choose: (due) => due.map(({ target }) => ({ name: target.fact.name, text: target.fact.name })),
    spared: () => new Set(spared),
    remembered: () => ({ lostReplicas: [], knownQueues: [] }),
    onTargets: nothing,
    onDiagnosis: nothing,
    onFailure: nothing,
  });
  if (isUrgent) diagnoses.soon();
  await diagnoses.run();
  diagnoses.close();
  return named;
}

test('a routine diagnosis leaves out the targets where commands are saved, and an urgent one takes all', async () => {
  expect(await diagnosed(['billed'])).toEqual(['own']);
  expect(await diagnosed(['own', 'billed'])).toBeNull();
  expect(await diagnosed(['billed'], true)).toEqual([]);
});
