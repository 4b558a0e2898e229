import { inConnections } from '../declared/faults.ts';
import { placeOf } from '../declared/places.ts';
import { turnOnTls } from './client-tls.ts';

interface Offer {
  host: RegExp;
  /** The port of Azure's that has TLS. */
  port?: number;
  /** It takes a password only where TLS is on. */
  withPassword?: true;
  says: string;
}

/** Managed servers whose addresses show that they take no connection without TLS. */
const offers: readonly Offer[] = [
  { host: /\.serverless\.[\w-]+\.cache\.amazonaws\.com$/i, says: 'ElastiCache Serverless always needs TLS' },
  {
    host: /\.cache\.amazonaws\.com(?:\.cn)?$/i,
    withPassword: true,
    says: 'ElastiCache takes a password only over TLS',
  },
  { host: /\.redis\.cache\.windows\.net$/i, port: 6380, says: "port 6380 is Azure's port for TLS" },
  { host: /\.db\.ondigitalocean\.com$/i, says: 'DigitalOcean always needs TLS' },
];

/** Connections without TLS to servers that are known to need it, though no file says how they are set up. */
export const plainToAlwaysTls = inConnections(({ target, address, consumer }, project) => {
  const { declared } = target;
  if (
    !address ||
    consumer.client?.mayUseTls ||
    declared?.tls !== false ||
    declared.kind === 'sentinel' ||
    declared.problems.length > 0
  )
    return null;
  const offer = offers.find(
    ({ host, port = address.port, withPassword }) =>
      host.test(address.host) && port === address.port && (!withPassword || declared.password.set),
  );
  // The code of the infrastructure says more.
  if (!offer || project.objects('written-address').some(({ name }) => name === address.host.toLowerCase())) return null;
  return {
    which: address.host,
    summary: `${address.host} is used without TLS, but ${offer.says}.`,
    why: offer.says,
    where: placeOf(target),
    remedies: turnOnTls(target),
  };
});
