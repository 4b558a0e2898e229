import { defineErrors } from '../../../common/errors/errors.ts';

interface Unsaved {
  server: string;
  why: string;
  /** The recording broke off, so another attempt may work. */
  wasRecorded: boolean;
}

export const gapErrors = defineErrors({
  unsaved: {
    code: 'backup/writes-unsaved',
    exit: 3,
    when: "A restore would delete writes that came after its safety copy, and it couldn't record them.",
    say: ({ server, why }: Unsaved) =>
      `the restore would delete writes to ${server} that its safety copy lacks: ${why}`,
    hint: ({ wasRecorded }: Unsaved) =>
      wasRecorded
        ? 'Nothing was changed. Run this command again.'
        : 'Nothing was changed. Stop your apps, and run this command again. If you can lose what they write ' +
          'meanwhile, add --accept-data-loss.',
  },
  noWayBack: {
    code: 'backup/no-way-back',
    exit: 3,
    when: "The server has data that is newer than this version of Rediscue, so an undo couldn't bring it back.",
    say: ({ server, why }: { server: string; why: string; id: string }) =>
      `${server} has data that an undo couldn't restore: ${why}`,
    hint: ({ id }: { server: string; why: string; id: string }) =>
      `Nothing was changed. Backup ${id} has the current data, but only \`backup restore --dir\` can bring it back. ` +
      'If that is enough, add --accept-data-loss.',
  },
});
