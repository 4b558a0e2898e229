import { upgradeBy } from '../upgrade.ts';

export default upgradeBy('kubernetes', 'kubectl apply -k deploy/kubernetes --prune --all');
