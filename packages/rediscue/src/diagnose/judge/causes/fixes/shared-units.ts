import { showsValue } from '../../../../common/text/shown-value.ts';
import type { Step } from '../../actions/action.ts';

/** Units that run several apps, and what those are called. */
const sharedUnits: readonly [RegExp, string][] = [
  [/^(?:supervisord?|pm2(?:-.+)?|circusd?|runit)\.service$/, 'programs'],
  [/^(?:php.*-(?:fpm|cgi)|apache2|httpd|nginx|openresty|lsws)\.service$/, 'sites'],
];

/** Adds to a fix's title that its steps restart more than the one app. */
export function withSharedRestarts(title: string, steps: readonly Step[]): string {
  const restarted = steps.flatMap((step) =>
    step.do === 'run' && step.argv[0] === 'systemctl' && step.argv[1] === 'restart' ? step.argv.slice(2) : [],
  );
  const notes = [...new Set(restarted)].flatMap((unit) =>
    sharedUnits.flatMap(([name, apps]) => (name.test(unit) ? `This restarts all ${apps} of ${unit}` : [])),
  );
  return [title, ...notes.filter((note) => !showsValue(title, note))].join('. ');
}
