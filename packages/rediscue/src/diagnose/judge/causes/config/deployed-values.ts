import type { BadValue } from '../../../../facts/shared.ts';
import { create } from '../cloud/address-of-no-instance.ts';
import { instanceFor, isSeenWorking, targetsFor } from '../cloud/cloud.ts';
import { faultOfService, listOf } from '../cloud/service.ts';
import { faultInFile } from '../declared/faults.ts';
import { placeText } from '../declared/places.ts';
import type { ProjectView, Verdict } from '../define.ts';
import { fix } from '../fixes/index.ts';

function sentence({ variable, kind, part, text, reason }: BadValue, owner: string): string {
  if (kind === 'tls-conflict') return `In ${owner}, ${reason} (${variable}). One of the two has no effect.`;
  const fault = {
    placeholder: `is still a placeholder${text ? ` (${text})` : ''}`,
    'unexpanded-variable': `is the literal text ${text ?? 'of a variable'}`,
    'invalid-url': `is not valid: ${reason.replace(/\.$/, '')}`,
  }[kind];
  return `The ${part === 'url' ? 'URL' : part} in ${variable} of ${owner} ${fault}.`;
}

/** The server may have the same odd password, and code that wasn't read may take another form or ignore a switch. */
const mayWork = ({ kind, part }: BadValue): boolean =>
  kind === 'invalid-url' || kind === 'tls-conflict' || /password|username/i.test(part);

/** Bad values of one kind in the services of any provider. */
export const inServices =
  (kind: BadValue['kind']) =>
  (project: ProjectView): Verdict =>
    project.cloud.services.map((service) => {
      const { name, provider, region, variables, badValues = [] } = service;
      const working = targetsFor(project, service)
        .filter(isSeenWorking)
        .flatMap(({ declared }) => declared?.addresses.map(({ host }) => host) ?? []);
      const hasRedis =
        instanceFor(project.cloud, service) !== null || variables.some(({ host }) => working.includes(host ?? ''));
      const isListed = listOf(project, provider, (each) => each !== null && each === region) !== undefined;
      return badValues.map((bad) => {
        if (bad.kind !== kind || (bad.part === 'host' && working.includes(bad.text ?? ''))) return null;
        if (kind === 'tls-conflict' && working.length > 0) return null;
        const isCertain = !mayWork(bad) && (!hasRedis || bad.part === 'port');
        const lacksInstance = isCertain && bad.part !== 'port' && isListed && project.cloud.instances.length === 0;
        return faultOfService(project, service, {
          severity: !isCertain && 'warning',
          which: [name, bad.variable, bad.part],
          summary: sentence(bad, name) + (lacksInstance ? ` There is no Redis instance in ${region} either.` : ''),
          why: `${bad.variable} of ${name} has no usable value`,
          remedies: [
            lacksInstance && create(service, project),
            fix(`Correct ${bad.variable} of ${name}, and deploy again`),
          ],
        });
      });
    });

/** The same in templates that are copied into place. A deployed service's own variables override them. */
export const inTemplates =
  (kind: BadValue['kind']) =>
  ({ objects, cloud }: ProjectView): Verdict =>
    objects('deployed-template').map(({ name, place, data }) => {
      const isOverridden = cloud.services.some(({ variables }) =>
        variables.some((each) => each.name === name || each.name.endsWith('URL')),
      );
      if (data.kind !== kind || isOverridden) return null;
      return faultInFile({
        // A template for all environments often gives only defaults, which a platform's settings replace.
        severity: mayWork(data) || data.variant === null ? 'warning' : 'error',
        which: [name, data.part],
        summary:
          `${sentence(data, place.file)} ${placeText(data.copiedAt)} copies this template into place, and no file ` +
          'here overrides the value.',
        fix: `Correct ${name}, or set it in the deployment`,
        places: [place, data.copiedAt],
      });
    });
