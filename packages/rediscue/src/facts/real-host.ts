import type { FactData } from './index.ts';

type Declared = FactData<'target'>;

export const isOfLogin = ({ part }: Declared['problems'][number]): boolean =>
  part === 'password' || part === 'username';

/** Whatever is wrong with the target, its address can be used. */
export const hasRealHost = ({ problems }: Declared): boolean =>
  problems.every((each) => each.tolerated || isOfLogin(each));
