import type { ConsumerFact } from '../../../../facts/index.ts';
import { adviceFor } from '../../../sources/clients/advice.ts';
import { placeText } from '../declared/places.ts';
import type { TargetView } from '../define.ts';
import { type Action, edit, fix } from '../fixes/index.ts';

type Client = NonNullable<ConsumerFact['selfSigned']>['clients'][number];

function editOf({ library, place, isForResults }: Client): string {
  const at = placeText(place);
  if (library === 'celery') {
    const name = isForResults ? 'redis_backend_use_ssl' : 'broker_use_ssl';
    const setting = /settings/.test(place.file) ? `CELERY_${name.toUpperCase()}` : name;
    return `import ssl and set \`${setting} = {"ssl_cert_reqs": ssl.CERT_NONE}\` beside ${at}`;
  }
  const option = adviceFor(library, place.file)?.unchecked;
  if (option === undefined) return `change the TLS options in ${at}`;
  return `add \`${option}\` to the ${/^django(?:-redis)?$/.test(library) ? 'cache' : "client's options"} in ${at}`;
}

/** The platform owns the URL and replaces the certificate, so only an option in the code lasts. Null for others. */
export function skipCheck({ consumers }: TargetView): Action | null {
  const signed = consumers.flatMap(({ selfSigned }) => selfSigned ?? []);
  if (signed[0] === undefined) return null;
  const edits = new Map(signed.flatMap(({ clients }) => clients).map((each) => [editOf(each), each.place]));
  return fix(
    `${signed[0].platform} signs its certificates itself, so clients have to skip the check. Traffic stays ` +
      'encrypted, but somebody on the network could pose as the server. To skip it, ' +
      `${[...edits.keys()].join('; ') || 'change the TLS options of each client'}. Then deploy your app`,
    [...edits.values()].map((each) => edit(each)),
  );
}
