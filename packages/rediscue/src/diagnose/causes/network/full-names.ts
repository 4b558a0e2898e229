import { imageName, repositoryOf } from '../../../common/image-name.ts';
import { groupName } from '../../../facts/program-name.ts';
import { inConnections, programs } from '../declared/faults.ts';
import { placeOf } from '../declared/places.ts';
import type { ProjectView } from '../define.ts';
import { change } from '../fixes/index.ts';

/** Published images with such a client of their own. */
const ownClient = /(?:^|\/)bunkerity\/bunkerweb(?:-scheduler|-autoconf)?$/;

/**
 * Lua in nginx asks the `resolver` of nginx. It takes names as they are, without the search domains of the pod.
 * Sources: nginx.org, ngx_http_core_module, resolver; openresty/lua-nginx-module, issue 1869; bunkerity/bunkerweb-helm,
 * issue 28.
 */
const asksNginx = (image: string, project: ProjectView): boolean =>
  ownClient.test(repositoryOf(image)) || (imageName(image) === 'openresty' && project.objects('lua-client').length > 0);

/** Short names of Services, for programs that need the full ones. */
export const shortNames = inConnections(({ target, program, address, consumer }, project) => {
  if (program?.format !== 'kubernetes' || !program.image || !address) return null;
  if (project.look === 'live' && consumer.looked !== 'not') return null;
  if (!asksNginx(program.image.value, project)) return null;
  const host = address.host.toLowerCase();
  const [name = '', space, ...more] = host.replace(/\.svc$/, '').split('.');
  const isService = project.objects('kubernetes-service').some((service) => service.name === name);
  if (more.length > 0 || (space !== undefined && !isService) || name === 'localhost' || host.includes(':')) return null;
  const place = placeOf(target, 'host');
  const isTemplate = /(?:^|\/)templates\//.test(place?.file ?? '');
  const namespace = space ?? (isTemplate ? '{{ .Release.Namespace }}' : groupName(program.group));
  const reason = 'nginx looks names up without the search domains of the pod';
  return {
    which: host,
    summary: `\`${program.name}\` can't resolve \`${host}\`: ${reason}.`,
    why: 'nginx needs the full name of a Service',
    evidence: ['target', programs(program)],
    where: place,
    remedies: change(`Use the full name, which ends in \`.${namespace}.svc.cluster.local\``, place),
  };
});
