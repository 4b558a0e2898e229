import { defineErrors } from '../../common/errors/errors.ts';

export const storeErrors = defineErrors({
  inUse: {
    code: 'watch/folder-in-use',
    exit: 3,
    when: 'Another `rediscue watch` uses the same folder.',
    say: ({ folder, pid }: { folder: string; pid: number | null }) =>
      `another \`rediscue watch\`${pid === null ? '' : ` (process ${pid})`} is using ${folder}`,
    hint: 'Stop it first, or use another folder for this one.',
  },
  olderNode: {
    code: 'watch/older-node',
    exit: 3,
    when: 'An earlier `rediscue watch` still runs on a Node.js before 22.13, and locks its data in another way.',
    say: () => "`rediscue watch` runs on an older Node.js, and its data can't be read meanwhile",
    hint: 'Restart `rediscue watch` with this version.',
  },
  notWritable: {
    code: 'watch/folder-not-writable',
    exit: 3,
    when: "`rediscue watch` can't write to its data folder.",
    say: ({ folder, why }: { folder: string; why: string }) => `can't write to ${folder}: ${why}`,
    hint: 'Check the permissions of the folder, and the free disk space.',
  },
  locked: {
    code: 'watch/data-locked',
    exit: 3,
    when: 'Another program keeps the data of `rediscue watch` locked.',
    say: ({ file }: { file: string }) => `another program keeps ${file} locked`,
    hint: ({ file }: { file: string }) => `Stop that program, and try again. To find it: lsof ${file}`,
  },
  notReadable: {
    code: 'watch/data-unreadable',
    exit: 3,
    when: "The data of `rediscue watch` exists, but can't be read.",
    say: ({ file, why }: { file: string; why: string }) => `can't read ${file}: ${why}`,
  },
  missing: {
    code: 'watch/no-data',
    exit: 3,
    when: 'You asked for alerts or incidents, but `rediscue watch` has never run here.',
    say: ({ folder }: { folder: string }) => `there is no data from \`rediscue watch\` in ${folder}`,
    hint: 'Start `rediscue watch` first.',
  },
  newer: {
    code: 'watch/newer-data',
    exit: 3,
    when: 'A newer version of Rediscue wrote the data of `rediscue watch`.',
    say: ({ file }: { file: string }) => `a newer version of Rediscue wrote ${file}`,
    hint: 'Update Rediscue. The file was not changed.',
  },
});
