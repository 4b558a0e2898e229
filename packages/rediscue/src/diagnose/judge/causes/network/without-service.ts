import { inConnections, programs } from '../declared/faults.ts';
import { placeOf } from '../declared/places.ts';
import { change } from '../fixes/index.ts';
import { meantHost } from './unknown-host.ts';

/** In a cluster, only a Service gives the pods of a workload a name. */
export const withoutService = inConnections(({ target, program, consumer, server }, project) => {
  if (program?.format !== 'kubernetes' || server || (project.look === 'live' && consumer.looked !== 'not')) return null;
  const address = target.declared?.addresses[0];
  const host = address?.host.toLowerCase() ?? '';
  const [name = '', ...more] = host.replace(/\.svc(\.cluster\.local)?\.?$/, '').split('.');
  const isDeclared =
    project.objects('kubernetes-service').some((service) => service.name === name) ||
    project.objects('chart-services').some(({ data }) => data.services.includes(name));
  if (address === undefined || more.length > 1 || isDeclared || meantHost(host, program, project)) return null;
  const alone = project
    .objects('kubernetes-server-alone')
    .filter(({ data }) => data.group === program.group && data.variant === program.variant);
  const isNamed = ({ name: own, data }: (typeof alone)[number]) => [own, data.writtenName].includes(name);
  // `redis` may be the only one, `redis-sessions`; a `cache` may have its Service elsewhere.
  const isMeant = /^(redis|valkey)\b/.test(name) && alone.length === 1;
  const found = alone.find(isNamed) ?? (isMeant ? alone[0] : null);
  const behind = project.programs.find(
    ({ name: own, group }) => own === found?.data.program && group === found.data.group,
  );
  if (!found || !behind) return null;
  const isRenamed = found.name !== found.data.writtenName;
  return {
    which: name,
    summary: `\`${program.name}\` connects to \`${name}\`, but no Service leads to the pods of \`${found.name}\`.`,
    why: `no Service is called ${name}`,
    evidence: ['target', programs(program, behind)],
    where: [found.place, placeOf(target, 'host')],
    remedies: change(
      isRenamed
        ? `Add a Service \`${found.data.writtenName}\` for port ${address.port}, and connect to \`${found.name}\`: ` +
            'kustomize renames Services, but not hosts in values'
        : `Add a Service \`${name}\` for port ${address.port} that selects the pods of \`${found.name}\``,
      found.place,
    ),
  };
});
