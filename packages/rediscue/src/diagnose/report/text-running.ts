import { addressText } from '../../common/address.ts';
import { clean, place, wrap } from '../../common/text/layout.ts';
import { runnerName } from '../../facts/server-name.ts';
import type { TargetFact } from '../../facts/target.ts';
import type { Report } from './contract.ts';
import type { RenderOptions } from './options.ts';

const surveyedIn = ({ evidence }: Report): Report['evidence'] =>
  evidence.filter(({ probe, data }) => probe === 'target' && (data as TargetFact).isSurveyed);

/** Nothing shows that an app uses any of the checked servers. */
export const isOnlySurveyed = (report: Report): boolean =>
  report.targets.length > 0 && surveyedIn(report).length === report.targets.length;

/** Says which servers were checked although no URL names them. */
export function foundServers(report: Report, { width }: RenderOptions): string[] {
  const names = surveyedIn(report).map(({ subject }) => {
    const server = report.running?.servers.find(
      ({ checkedAt, socket }) => checkedAt.includes(subject) || socket === subject,
    );
    if (server === undefined) return subject;
    return server.isInApp ? `Redis in your app's container ${server.name}` : runnerName(server);
  });
  return names.length === 0 ? [] : wrap(clean(`Found on this machine: ${names.join(', ')}.`), width - 2, '  ');
}

/** For `-v`. */
export function serverList({ running }: Report, width: number): string[] {
  return (running?.servers ?? []).flatMap((server) => {
    const { state, mode, isOfProject, listeners, socket, names, port, dataFolder, passwordSetAt, checkedAt } = server;
    const addresses = [
      ...listeners.map((each) => addressText({ host: each.address, port: each.port })),
      ...(port === null ? [] : names.map((host) => addressText({ host, port }))),
      ...(socket === null ? [] : [socket]),
    ];
    const parts = [
      state,
      { server: '', sentinel: 'Sentinel', cluster: 'cluster node' }[mode],
      isOfProject && 'in this project',
      addresses.length > 0 && `at ${addresses.join(', ')}`,
      dataFolder && `data in ${dataFolder}`,
      passwordSetAt && `password set in ${place(passwordSetAt)}`,
      checkedAt.length > 0 && `checked as ${checkedAt.join(', ')}`,
    ];
    return wrap(clean(`${runnerName(server)}: ${parts.filter(Boolean).join('; ')}`), width - 4, '    ', '  - ');
  });
}
