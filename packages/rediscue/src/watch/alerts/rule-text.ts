import { upperFirst } from '../../common/text/letter-case.ts';
import type { AlertRule, Subject } from '../../diagnose/judge/causes/alerts/index.ts';
import { valueText } from '../incidents/rule-sentence.ts';

const subjects: Record<Subject, string> = {
  group: 'a primary',
  server: 'a server',
  sentinel: 'a Sentinel',
  host: 'a machine',
  application: 'an application',
  target: 'a target',
};

/** General words for the labels that a rule's sentence would fill in. */
const others: Readonly<Record<string, string>> = {
  http_route: 'one address',
  service: 'a service',
  mountpoint: 'the data',
  integration: 'one channel',
};

/** When a rule fires, as a sentence about no server in particular. */
export function ruleText({ says, about, unit, levels: [{ limit }] }: AlertRule): string {
  const value = limit === 0 ? 'some' : (valueText(limit, unit) ?? '');
  const text = says
    .replace(/ \{slave_ip\}:\{slave_port\}/, '')
    .replace(/\{(\w+)\}/g, (_, name: string) => ({ ...others, subject: subjects[about], value })[name] ?? name);
  return upperFirst(text);
}
