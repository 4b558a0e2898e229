import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { printable } from '../../../common/printable.ts';
import { hidePasswords } from '../../../common/secrets/known-passwords.ts';
import { hideSecrets, rememberSecret } from '../../../common/secrets/known-secrets.ts';
import { clean } from '../../../common/text/layout.ts';
import { loadProjectPasswords } from '../../../config/project-passwords.ts';
import { filesIn } from '../../../diagnose/files/project/files.ts';
import { homeOf } from '../../../watch/agent/home.ts';
import { codeHosts, exportReport, isTokenFor, projectIn, serverOf } from '../../../watch/reports/export/index.ts';
import { send } from '../../../watch/reports/inbox.ts';
import type { Call, Outcome, World } from '../../command.ts';
import { aroundOf } from '../watch/channels.ts';
import { incidentErrors } from './errors.ts';
import type { exportOptions } from './options.ts';
import { exportedBefore, readReport } from './run-report.ts';

const right = 'Use github:OWNER/REPO or gitlab:GROUP/PROJECT, or https://HOST/… after the colon for your own server.';

export async function runExport(
  { arguments: [id = ''], options }: Call<typeof exportOptions>,
  world: World,
): Promise<Outcome> {
  const { to } = options;
  if (to === undefined) throw errors.missingValue({ option: '--to', value: 'github:example/shop' });
  const project = projectIn(to);
  if (project === null) throw errors.badValue({ option: '--to', value: printable(to), right });
  const folder = resolve(world.folder, options.project ?? '.');
  const home = homeOf(folder);
  const report = await readReport(home, id);
  const { tokenName, serverName, title } = codeHosts[project.kind];
  const { variable } = aroundOf(folder, world);
  const token = variable(tokenName);
  if (!token) throw incidentErrors.noToken({ tokenName, host: title });
  if (!isTokenFor(project, variable(serverName)))
    throw incidentErrors.otherToken({ tokenName, serverName, server: serverOf(project) });
  rememberSecret(token);
  rememberSecretsOf(folder);
  await loadProjectPasswords(folder, world.environment);
  const hide = (text: string) => hideSecrets(hidePasswords(text));
  const { isNew, isUnlabelled, ...exported } = await exportReport({
    ...{ project, report, token, before: await exportedBefore(home, id, project.name), hide },
    ...{ signal: world.signal, now: Date.now, pause: (ms) => sleep(ms, undefined, { signal: world.signal }) },
  });
  // Where it can't be written, the next export finds the issue by its text.
  await send(home, { type: 'exported', incident: report.incident, exported }).catch(() => undefined);
  if (options.json) return { status: 0, stdout: jsonText({ schema: 1, ...exported, isNew }) };
  const note = isUnlabelled
    ? `${title} left out the labels, as the token may not set them. An export from another machine would create a second issue.\n`
    : '';
  return { status: 0, stdout: `${isNew ? 'Created' : 'Updated'} ${clean(exported.url)}\n${note}` };
}

const readMs = 5_000;
const settings = /(?:^|\/)\.env|\.(?:conf|ya?ml|toml|json|ini|properties|acl)$/;

/** Passwords in the project's settings are left out of the issue. */
function rememberSecretsOf(folder: string): void {
  const until = performance.now() + readMs;
  const files = filesIn(folder, { stop: () => performance.now() > until });
  for (const path of files.paths) if (settings.test(path)) files.text(path);
}
