import type { TokenProvider, TokenSource } from '../../../redis/target/index.ts';
import { signedLogin } from '../cloud/aws/signed-login.ts';
import { logIn as logInToAzure } from '../cloud/azure/login.ts';
import { logInAsGcloud } from '../cloud/google/login.ts';

/** A token for the login that `--cloud` uses. Throws an Error whose message says what to do. */
export async function tokenOfProvider(
  { provider, cacheName, serverless, scope }: Extract<TokenSource['from'], { provider: TokenProvider }>,
  { folder, environment, host, username }: TokenSource,
  signal: AbortSignal,
): Promise<string> {
  const context = { folder, environment, scope, hosts: [host], signal };
  switch (provider) {
    case 'aws-iam':
      return signedLogin({ host, username, cacheName, serverless }, context);
    case 'microsoft-entra':
      return (await logInToAzure(context)).token('redis');
    case 'google-iam':
      return (await logInAsGcloud(context)).token;
  }
}
