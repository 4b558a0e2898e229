import type { Fact, Facts } from '../../facts/index.ts';

/** Settings by server. */
export type SettingsOfServers = ReadonlyMap<string, Readonly<Record<string, string>>>;

/** INFO repeats some settings. */
const inInfo: Readonly<Record<string, string>> = {
  maxmemory: 'maxmemory',
  'maxmemory-policy': 'maxmemory_policy',
  maxclients: 'maxclients',
};

/** A copy of the facts as if servers had other settings, so that causes can predict the faults. */
export const withSettings = (facts: Facts, settings: SettingsOfServers): Facts => ({
  ...facts,
  facts: facts.facts.map((fact) => {
    const changed = settings.get(fact.subject);
    return changed === undefined ? fact : changedFact(fact, changed);
  }),
});

function changedFact(fact: Fact, changed: Readonly<Record<string, string>>): Fact {
  if (fact.probe === 'config') {
    const { data } = fact as Fact<'config'>;
    if (data.state !== 'ok') return fact;
    return { ...fact, data: { state: 'ok', value: { ...data.value, values: { ...data.value.values, ...changed } } } };
  }
  if (fact.probe !== 'info') return fact;
  const { data } = fact as Fact<'info'>;
  if (data.state !== 'ok') return fact;
  const fields = Object.entries(changed).flatMap(([name, value]) => {
    const field = Object.hasOwn(inInfo, name) ? inInfo[name] : undefined;
    return field === undefined ? [] : [[field, value] as const];
  });
  const aof = changed.appendonly === undefined ? {} : { aof_enabled: changed.appendonly === 'yes' ? '1' : '0' };
  return { ...fact, data: { state: 'ok', value: { ...data.value, ...Object.fromEntries(fields), ...aof } } };
}
