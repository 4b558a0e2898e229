import { defineErrors } from '../../common/errors.ts';

export const appErrors = defineErrors({
  cannotStart: {
    code: 'diagnose/cannot-start-app',
    exit: 2,
    when: "The command after `--` can't be started.",
    say: ({ program, code }: { program: string; code: string }) =>
      `can't start ${program}: ${{ ENOENT: 'there is no such program', EACCES: 'it is not executable' }[code] ?? code}`,
    hint: ({ program, code }: { program: string; code: string }) =>
      code === 'ENOENT' && !program.includes('/')
        ? `Run this where ${program} is on the PATH. Without a command, \`rediscue diagnose\` checks files and servers.`
        : 'Give the command that starts your app. For example: rediscue diagnose -- npm start',
  },
});
