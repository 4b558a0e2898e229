import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type AzureServer, subscription } from './server.fixture.ts';

/**
 * Stands for `az` in this folder: it knows the cloud and the login, and fails at everything else. With `refusal`, it is
 * not logged in.
 */
export function azureClient(folder: string, address: string, { tokens }: AzureServer, refusal?: string): void {
  const port = new URL(address).port;
  const cloud = { endpoints: { resourceManager: `${address}/` }, suffixes: { keyvaultDns: `.vault.test:${port}` } };
  const login = (accessToken: string) =>
    refusal === undefined
      ? `echo '${JSON.stringify({ accessToken, subscription, tokenType: 'Bearer' })}'`
      : `echo "${refusal}" >&2; exit 1`;
  const program = join(folder, 'az');
  writeFileSync(
    program,
    `#!/bin/sh\ncase "$*" in\n  "cloud show"*) echo '${JSON.stringify(cloud)}' ;;\n` +
      `  "account get-access-token"*"--resource https://vault.test"*) ${login(tokens.vaults)} ;;\n` +
      `  "account get-access-token"*) ${login(tokens.resources)} ;;\n  *) exit 2 ;;\nesac\n`,
  );
  chmodSync(program, 0o755);
}
