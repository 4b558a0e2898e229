import type { Profile, Use } from '../reading.ts';
import type { RawLayer } from './effective-layers.ts';

/** Variables that switch profiles on. */
const variables = ['SPRING_PROFILES_ACTIVE', 'QUARKUS_PROFILE', 'MICRONAUT_ENVIRONMENTS'];
/** Variables whose options the virtual machine, or a start script, adds to the command. */
const options = /^(?:_?JAVA_(?:TOOL_)?OPT(?:ION)?S|JDK_JAVA_OPTIONS|JAVA_OPTS_APPEND|CATALINA_OPTS|JAVA_ARGS)$/;
const option =
  /(?:^|\s)(?:--|-D)(?:spring\.profiles\.active|quarkus\.profile|micronaut\.environments)=(["']?)([^\s"']+)\1/;

/**
 * The uses with those of the profiles that the command or the variables switch on, in place of what the files alone
 * switch on.
 */
export function withProfiles(
  uses: readonly Use[],
  { layers, command }: { layers: readonly RawLayer[]; command: readonly string[] },
  profiles: readonly Profile[],
  isOf: (use: Use) => boolean,
): Use[] {
  const named = switchedOn(layers, command);
  if (named === null || profiles.length === 0) return [...uses];
  const isCalled = ({ profile }: Profile, name: string) => profile?.split(',').includes(name) === true;
  const ofApplication = profiles.filter((profile) => profile.uses.some(isOf));
  const apart = profiles.filter((profile) => profile.uses.some(isApart));
  const chosen = named.flatMap((name) => [...ofApplication, ...apart].find((each) => isCalled(each, name)) ?? []);
  if (chosen.length === 0 && ofApplication.length === 0) return [...uses];
  // A profile that says nothing about Redis leaves what counts for all.
  const counts = chosen.length > 0 ? chosen.toReversed() : ofApplication.filter(({ profile }) => profile === null);
  const own = counts.flatMap((profile) => profile.uses);
  const first = own.filter(
    (use, index) => own.findIndex(({ means, variable }) => means === use.means && variable === use.variable) === index,
  );
  return [...uses.filter(({ library }) => library === null || !/^(spring|quarkus|micronaut)/.test(library)), ...first];
}

/** Settings beside a program, not within its sources, such as those that a Dockerfile copies. */
const isApart = ({ place }: Use): boolean => !/(?:^|\/)src\/(?:main|test)\//.test(place.file);

/** The command beats variables. Null: nothing is said, or it can't be known. */
function switchedOn(layers: readonly RawLayer[], command: readonly string[]): string[] | null {
  const given = layers.flatMap((layer) => layer.variables);
  const texts = [
    command.join(' '),
    ...given.flatMap(({ name, value }) => (options.test(name) && value ? [value] : [])),
  ];
  const said =
    texts.flatMap((text) => option.exec(text)?.[2] ?? [])[0] ??
    given.find(({ name, value }) => variables.includes(name) && value)?.value;
  const names = said
    ?.replace(/^\$\{?(\w+)(?::?-([^}]*))?\}?$/, (_, name: string, otherwise = '') =>
      String(given.find((each) => each.name === name)?.value ?? otherwise),
    )
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '' && !name.includes('$'));
  return names && names.length > 0 ? names : null;
}
