import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { World } from '../../../../../../../testbed/index.ts';
import { type Behaviour, type GoogleProject, token } from './project.fixture.ts';
import { GoogleServer } from './server.fixture.ts';

/** What `gcloud config config-helper --format json` prints. */
export const login = (given = token) => ({
  configuration: {
    active_configuration: 'default',
    properties: { core: { account: 'dev@shop.example', project: 'shop' } },
  },
  credential: { access_token: given, token_expiry: '2026-12-23T06:00:00Z' },
});

interface FakeCloudOptions {
  behaviour?: Behaviour | undefined;
  /** What gcloud prints; null: it isn't installed. */
  gcloud?: object | null | undefined;
}

/**
 * A server that stands for Google Cloud, and the environment of a person who is logged in there. Nothing else is found
 * in it: the real gcloud would ask the machine for a login.
 */
export async function googleCloud(
  world: World,
  project: GoogleProject,
  { behaviour, gcloud = login() }: FakeCloudOptions = {},
) {
  const server = await new GoogleServer(project, behaviour).start(world);
  const bin = join(world.folder, 'bin');
  mkdirSync(bin);
  if (gcloud !== null) {
    const lines = [
      '#!/bin/sh',
      '[ "$*" = "config config-helper --format json" ] || exit 2',
      "/bin/cat <<'EOF'",
      JSON.stringify(gcloud),
      'EOF\n',
    ];
    writeFileSync(join(bin, 'gcloud'), lines.join('\n'));
    chmodSync(join(bin, 'gcloud'), 0o755);
  }
  return { server, environment: { PATH: bin, HOME: world.folder, ...server.environment } };
}
