import { oneUrlBy } from '../one-url.ts';

export default oneUrlBy('kubernetes', false);
