import type { StackFormat } from '../format.ts';
import { imageIn } from '../images.ts';
import { namesOf } from './names.ts';

/** For manifests and the chart. `servers` is the path of the file with the servers' StatefulSet. */
export const inCluster = (servers: string, serverFolder: string, withImage = servers): StackFormat => ({
  serverFolder,
  withoutSecrets: 'apply',
  earlier: (existing) => {
    const text = existing(servers) ?? '';
    const [, count] = /^ {2}replicas: (\d+)$/m.exec(text) ?? [];
    if (count === undefined) return null;
    const [, version = '1'] = /-passwords-(\d+)\W*$/m.exec(text) ?? [];
    const [tls, image] = [text.includes('/run/certificate'), imageIn(existing(withImage))];
    return { servers: Number(count), tls, image, passwordsVersion: Number(version) };
  },
  stop: (deployment) => {
    const { servers, sentinels } = namesOf(deployment);
    // The volumes stay. Helm would refuse to undo `kubectl scale`.
    return [
      `kubectl delete statefulset ${sentinels} ${servers} --namespace ${deployment.name} --cascade=foreground ` +
        '--ignore-not-found',
    ];
  },
  rollingSteps: (deployment, { passwordsVersion: version = 1 }) => {
    if (version === deployment.passwords.version) return [];
    const old = namesOf({ ...deployment, passwords: { version, previous: [] } }).passwords;
    return [
      `The passwords are now in the Secret ${namesOf(deployment).passwords}. When no pod uses ${old} any more, ` +
        'delete it.',
    ];
  },
});
