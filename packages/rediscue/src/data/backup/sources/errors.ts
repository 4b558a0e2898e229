import { defineErrors } from '../../../common/errors/errors.ts';
import { quoted } from '../../../common/text/quoted.ts';
import { adminWithPassword } from '../../../redis/target/admin.ts';
import type { Target } from '../../../redis/target/index.ts';

/** The user as which Rediscue works on a target. */
export const userOf = (target: Target): string => (adminWithPassword(target) ?? target.fact).username ?? 'default';

/** For a hint. */
export const grantText = (user: string, right: string): string =>
  `Let an administrator send this to every server: ACL SETUSER ${quoted(user)} ${right}`;

interface NeedsInfo {
  server: string;
  user: string;
  /** What only INFO shows. */
  to: string;
}

export const sourceErrors = defineErrors({
  needsInfo: {
    code: 'backup/needs-info',
    exit: 3,
    when: "The user may not run INFO, and nothing else shows that the command can't destroy data.",
    say: ({ server, to }: NeedsInfo) => `${server} refuses INFO, which shows ${to}`,
    hint: ({ user }: NeedsInfo) => `Nothing was changed. ${grantText(user, '+info')}`,
  },
  indexesAtRisk: {
    code: 'backup/indexes-at-risk',
    exit: 3,
    when: "A restore keeps the server's search indexes by deleting its keys one by one, and the user may not do that.",
    say: ({ server }: Omit<NeedsInfo, 'to'>) => `FLUSHALL would delete the search indexes of ${server}`,
    hint: ({ user }: Omit<NeedsInfo, 'to'>) =>
      'Nothing was changed. If you can create them again with FT.CREATE, add --accept-data-loss.\n' +
      `To keep them, the user has to delete key by key. ${grantText(user, '+scan +unlink')}`,
  },
});
