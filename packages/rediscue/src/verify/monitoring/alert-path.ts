import { CheckFailed } from '../../redis/checks/check.ts';
import type { Subject } from '../subject.ts';
import { Alertmanager } from './alertmanager.ts';
import { Prometheus } from './prometheus.ts';

/** The Alertmanager that gets the alerts of Prometheus, which must have some about Redis. */
export async function alertmanagerOf({ settings, signal }: Subject): Promise<Alertmanager> {
  const named = settings.alert?.alertmanager;
  if (settings.prometheus === undefined) {
    if (named !== undefined) return new Alertmanager(named, signal);
    throw new CheckFailed(
      "It isn't known who sends your alerts.",
      'In rediscue.yaml, set `verify.prometheus` to the address of Prometheus, or `watch.notify` if `rediscue watch` ' +
        'sends them.',
    );
  }
  const prometheus = new Prometheus(settings.prometheus, signal);
  const rules = await prometheus.alertingRules();
  if (!rules.some((rule) => /redis|valkey/i.test(rule)))
    throw new CheckFailed(
      `No alert in Prometheus is about Redis (it has ${rules.length} in all).`,
      'Create rules with `rediscue render prometheus`, and name their file under `rule_files` in prometheus.yml.',
    );
  const [known] = await prometheus.alertmanagers();
  if (known === undefined)
    throw new CheckFailed(
      'Prometheus sends its alerts to nobody: it knows no Alertmanager.',
      'Add yours under `alerting` in prometheus.yml.',
    );
  return new Alertmanager(named ?? known, signal);
}
