import type { ICertificate } from '@kubernetes-models/cert-manager/cert-manager.io/v1/Certificate';
import type { IIssuer } from '@kubernetes-models/cert-manager/cert-manager.io/v1/Issuer';
import type { Deployment } from '../deployment.ts';
import { type ClusterDeployment, namesOf } from './names.ts';

/** Whether the certificate is rendered, because the cluster has no cert-manager. */
export const rendersCertificate = ({ tls, operators }: Deployment): boolean =>
  tls && !operators.includes('cert-manager');

/** With the file names that cert-manager uses. The authority's key stays outside of the cluster. */
export const servedFiles = ['secrets/ca.crt', 'secrets/tls.crt', 'secrets/tls.key'] as const;

const apiVersion = 'cert-manager.io/v1';
const hoursOfYear = 8760;

/** An authority for this stack, and a certificate for all its members. cert-manager creates and renews them. */
export function certificates(deployment: ClusterDeployment): (IIssuer | ICertificate)[] {
  const { certificate, authority } = namesOf(deployment);
  const privateKey = { algorithm: 'ECDSA', size: 256 } as const;
  return [
    { apiVersion, kind: 'Issuer', metadata: { name: `${authority}-origin` }, spec: { selfSigned: {} } },
    {
      apiVersion,
      kind: 'Certificate',
      metadata: { name: authority },
      spec: {
        isCA: true,
        commonName: authority,
        secretName: authority,
        duration: `${10 * hoursOfYear}h`,
        privateKey,
        issuerRef: { name: `${authority}-origin`, kind: 'Issuer' },
      },
    },
    { apiVersion, kind: 'Issuer', metadata: { name: authority }, spec: { ca: { secretName: authority } } },
    {
      apiVersion,
      kind: 'Certificate',
      metadata: { name: certificate },
      spec: {
        secretName: certificate,
        dnsNames: hostNames(deployment),
        usages: ['digital signature', 'server auth', 'client auth'],
        duration: `${hoursOfYear}h`,
        // Servers only read a new certificate when they restart, so it is renewed early.
        renewBefore: '1440h',
        privateKey,
        issuerRef: { name: authority, kind: 'Issuer' },
      },
    },
  ];
}

/** All names that members and clients use for the stack. */
export function hostNames(deployment: ClusterDeployment): string[] {
  const { servers, sentinels, proxy } = namesOf(deployment);
  const services = deployment.sentinels > 0 ? [servers, sentinels] : [servers];
  return [
    'localhost',
    ...services.flatMap((each) => [`${each}.${deployment.namespace}.svc`, `*.${each}.${deployment.namespace}.svc`]),
    ...(deployment.proxy ? [`${proxy}.${deployment.namespace}.svc`] : []),
  ];
}
