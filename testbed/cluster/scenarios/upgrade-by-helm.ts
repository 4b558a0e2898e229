import { upgradeBy } from '../upgrade.ts';

export default upgradeBy('helm', 'helm upgrade redis deploy/helm/chart --namespace redis');
