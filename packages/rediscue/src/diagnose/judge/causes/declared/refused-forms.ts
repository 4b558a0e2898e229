import type { ObjectOf } from '../../../../facts/index.ts';
import { urlFrom } from '../../../sources/clients/advice.ts';
import type { CauseFinding, ProjectView } from '../define.ts';
import { type Action, change } from '../fixes/steps.ts';
import { placeText } from './places.ts';

type AddressForm = ObjectOf<'address-form'>;

const formTexts = {
  'has-scheme': { takes: 'takes no URL', is: 'a URL' },
  'no-scheme': { takes: 'takes only a URL', is: 'an address without a scheme' },
  'no-parameter': {
    takes: 'takes `rediss://` only with the parameter `ssl_cert_reqs`',
    is: 'a URL without it',
  },
  'user-in-list': {
    takes: 'takes only a password before the `@` of several addresses',
    is: 'a list with a user or a colon there',
  },
} as const;

/** Values that a template or a platform gives a variable, and that the client can't use. */
export const refusedForms = (project: ProjectView): CauseFinding[] =>
  project.objects('address-form').map((refused) => {
    const { name, place, data } = refused;
    const { takes, is } = formTexts[data.shape];
    const source = data.shownAt === null ? data.platform && ` on ${data.platform}` : ` in ${placeText(data.shownAt)}`;
    // Not all that these platforms give uses TLS.
    const isOpen = data.shape === 'no-parameter' && data.platform !== null && data.platform !== 'Heroku';
    return {
      severity: isOpen && 'warning',
      which: [name, place.file],
      summary:
        `The client in ${placeText(place)} (${data.library}) ${takes}, but ${name} ${isOpen ? 'may be' : 'is'} ` +
        `${is}${source ?? ''}.`,
      why: `${data.library} ${takes}`,
      evidence: { probe: 'objects', subject: place.file },
      where: [place, data.shownAt],
      remedies: correction(refused),
    };
  });

/** The code has to take a URL; what is missing in a URL is written where the value is. */
function correction({ name, place, data: { library, shape, platform, shownAt, text } }: AddressForm): Action {
  if (shape === 'no-parameter') {
    const check = platform?.startsWith('Heroku') ? 'CERT_NONE' : 'CERT_REQUIRED';
    return change(`Add \`?ssl_cert_reqs=${check}\` to the URL that Celery gets`, shownAt ?? place);
  }
  if (shape === 'user-in-list') return change('Write only the password before the `@`', place);
  if (shape === 'has-scheme') {
    const url = urlFrom(name, library, place.file);
    return change(`Let the code use ${name} as a URL${url ? `: \`${url}\`` : ''}`, place);
  }
  const exact = text === null ? null : { find: text, replace: `redis://${text}` };
  return change(`Write ${exact?.replace ?? 'redis:// before the address'}`, shownAt ?? place, exact);
}
