import { quoted } from '../../common/quoted.ts';
import { render, type Target } from '../../redis/target/index.ts';

/**
 * The words that name the same server in a later command. A password is never printed: without it, the URL needs
 * REDIS_PASSWORD.
 */
export const serverWords =
  (text: string | undefined, { fact, nameInUse }: Target) =>
  (database: number): string => {
    if (database === (fact.database ?? 0) && !/[@?]|password=/i.test(text ?? ''))
      return (text ?? nameInUse) === undefined ? '' : quoted(text ?? nameInUse ?? '');
    const scheme = fact.name.slice(0, fact.name.indexOf('://'));
    return quoted(render({ ...fact, scheme, password: null, database: database === 0 ? null : database }));
  };
