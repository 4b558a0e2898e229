import { defineFileCause } from '../define.ts';
import { change } from '../fixes/index.ts';

export default defineFileCause({
  code: 'security/secret-in-image',
  title: 'An image build copies backups or passwords',
  meaning:
    'A build takes every file of its context that `.dockerignore` leaves in, even if git ignores it. Everybody who ' +
    'can pull the image can read those files, also if a later step deletes them.',
  detection:
    'A Dockerfile copies a folder that has backups, an archive, deleted keys, rendered secrets or `.rediscue`, and ' +
    'the ignore file of its context has no rule for them. The same holds for an env file or a redis.conf with a ' +
    'password of 64 hexadecimal digits, as Rediscue makes them. It is an error for `audit`, and a warning for ' +
    '`diagnose`.',
  advice: 'Add them to `.dockerignore`. If such an image was pushed, delete it, and change the passwords.',
  source: "Docker's manual, Build context, .dockerignore files",
  needs: [],
  inFiles: (project) =>
    project.objects('private-in-build').map(({ name, place, data: { holds, ignoreFile, rule, isNeeded } }) => ({
      which: [place.file, name],
      summary: `${place.file} copies ${name} into its image, with ${holds} of Redis.`,
      severity: project.look === 'live' && ('warning' as const),
      evidence: [{ probe: 'objects', subject: place.file }],
      where: place,
      remedies: change(
        (isNeeded ? `Give the container ${name} at its start, by a mount or \`env_file\`. Then add` : 'Add') +
          ` the line \`${rule}\` to ${ignoreFile}. If the image was pushed, delete it, and change the passwords`,
        { file: ignoreFile },
      ),
    })),
});
