import { dirname } from 'node:path/posix';
import { keyOfVariable } from '../dotnet/keys.ts';
import { isSettingsFile } from '../dotnet/settings-file.ts';
import type { Files, Program, Use } from '../reading.ts';
import { isWithin } from './app-root.ts';
import type { RawLayer } from './effective-layers.ts';

const launchSettings = /(?:^|\/)launchSettings\.json$/i;
const isOfDotnet = ({ place }: Use): boolean => place.file.endsWith('.cs') || isSettingsFile(place.file);

/** .NET finds a setting in any spelling: `REDIS__HOST` and `CUSTOMCONNSTR_Redis` are those that the code names. */
export function withDotnetNames(layers: readonly RawLayer[], uses: readonly Use[]): readonly RawLayer[] {
  const names = new Map(
    uses.flatMap((use) =>
      use.variable !== null && isOfDotnet(use) ? [[keyOfVariable(use.variable), use.variable]] : [],
    ),
  );
  if (names.size === 0) return layers;
  return layers.map(({ origin, variables }) => ({
    origin,
    variables: variables.map((variable) => {
      const name = names.get(keyOfVariable(variable.name)) ?? variable.name;
      return name === variable.name ? variable : { ...variable, name, shown: variable.name };
    }),
  }));
}

/**
 * The environment of a .NET application that no variable names: Production, or what `dotnet run` takes from
 * `launchSettings.json`. Null for other applications.
 */
export function environmentOfDotnet(uses: readonly Use[], runs: Program['runs'], files: Files): string | null {
  const own = uses.filter(isOfDotnet);
  if (own.length === 0) return null;
  const isOwn = (path: string): boolean => own.some(({ place }) => isWithin(place.file, dirname(dirname(path))));
  const launched = runs === 'host' ? files.paths.filter((path) => launchSettings.test(path) && isOwn(path)) : [];
  for (const path of launched) {
    const named = /"(?:ASPNETCORE|DOTNET)_ENVIRONMENT"\s*:\s*"([\w-]+)"/.exec(files.text(path) ?? '')?.[1];
    if (named !== undefined) return named.toLowerCase();
  }
  // An editor may start it in another way, if the settings for all name no server.
  const isElsewhere = runs === 'host' && !own.some(({ environment, fallback }) => !environment && fallback !== null);
  return isElsewhere ? null : 'production';
}
