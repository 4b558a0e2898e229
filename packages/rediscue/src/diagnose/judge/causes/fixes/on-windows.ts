import { powerShellLines } from '../../actions/powershell.ts';
import { effectOf } from '../../actions/risk.ts';
import { type Action, run, type Step } from './steps.ts';

/** Fixes as a user of Windows can run them: in PowerShell if possible. The titles of the others say where. */
export const forWindows = (fixes: readonly Action[]): Action[] =>
  fixes.map((action) => {
    const own: Action = { ...action, steps: action.steps.map(stepForWindows), shell: 'powershell' };
    return powerShellLines(own) === null ? { ...action, title: `${action.title} (in WSL, or on Linux)` } : own;
  });

/** WSL has a network of its own, so questions about this machine's network need the programs of Windows. */
function stepForWindows(step: Step): Step {
  if (step.do !== 'run' || step.into !== undefined || effectOf(step) !== 'none') return step;
  const [program, first] = step.argv;
  const last = step.argv.at(-1) ?? '';
  if (program === 'ss' && first === '-ltnp') return run('netstat', '-ano');
  if (program === 'getent' && first?.includes('hosts')) return run('nslookup', last);
  if (program === 'cat' && first === '/etc/resolv.conf') return run('ipconfig', '/all');
  if (program === 'ip') return first === 'route' ? run('netstat', '-rn') : run('arp', '-a', last);
  if (program === 'iptables-save') return run('netsh', 'advfirewall', 'show', 'currentprofile');
  if (program === 'ping') return run('ping', last);
  return program === 'tracepath' ? run('tracert', last) : step;
}
