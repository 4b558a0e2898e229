import { clean } from '../../common/text/layout.ts';
import { alertRules } from '../../diagnose/judge/causes/alerts/index.ts';
import type { Incident } from '../store/tables/incidents.ts';

const symptoms = new Set(
  Object.values(alertRules)
    .flat()
    .flatMap(({ id, isSymptom }) => (isSymptom ? [id] : [])),
);

/** What applications can't do, by cause. For other causes, the alert says it. */
const effects: readonly (readonly [cause: RegExp, effect: string])[] = [
  [/^auth\//, "can't log in to"],
  [/^network\/connection-limit|^process\/open-files/, "can't open new connections to"],
  [/^process\/(?:busy|unresponsive|loading)/, 'get no answers from'],
  [/^(?:tls|network|config|container|process)\//, "can't connect to"],
];

/** The symptom that users notice. Null if the headline says it, perhaps with an older number. */
export function symptomOf(incident: Incident | null): string | null {
  const { symptom = null } = (incident?.details ?? {}) as { symptom?: string | null };
  if (incident === null || symptom === null || !symptoms.has(incident.rule ?? '')) return null;
  const effect = incident.rule === 'unavailable' && effects.find(([cause]) => cause.test(incident.cause ?? ''))?.[1];
  if (effect) return `Applications ${effect} ${incident.group ?? incident.subject}.`;
  const withoutNumbers = (text: string) => text.replace(/\d+/g, '');
  return withoutNumbers(symptom) === withoutNumbers(incident.headline) ? null : clean(symptom);
}
