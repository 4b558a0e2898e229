import type { Shape } from '../code/shape.ts';
import type { Files } from '../reading.ts';
import { variableValue } from '../settings/index.ts';

/** How the variable is called that beats a setting, by the keys that lead to it. */
type OverrideName = (keys: readonly string[]) => string;

/**
 * Variables beat the settings in YAML: those of the gem `config`, if its initializer says so, and of `anyway_config`,
 * which AnyCable uses.
 */
export function overridesOf(name: string, application: string, files: Files): OverrideName | null {
  const text = (path: string) => files.text(application === '.' ? path : `${application}/${path}`) ?? '';
  if (/^settings(?:\.local)?$/.test(name)) {
    const setup = text('config/initializers/config.rb').replace(/^\s*#.*$/gm, '');
    if (!/\.use_env\s*=\s*true/.test(setup)) return null;
    const said = (setting: string) => new RegExp(`\\.${setting}\\s*=\\s*['"]([^'"]+)['"]`).exec(setup)?.[1];
    const prefix = said('env_prefix') ?? said('const_name') ?? 'Settings';
    const separator = said('env_separator') ?? '.';
    return (keys) => [prefix, ...keys.map((key) => key.toUpperCase())].join(separator);
  }
  const isAnyway = name === 'anycable' || /^\s*gem\s*\(?\s*['"]anyway_config['"]/m.test(text('Gemfile'));
  return isAnyway ? (keys) => [name, keys.join('__')].join('_').replace(/\W/g, '_').toUpperCase() : null;
}

/** The settings with their variables before them. */
export function withOverrides(shape: Shape, named: OverrideName, keys: readonly string[] = []): Shape {
  switch (shape.kind) {
    case 'table': {
      if (keys.length > 8) return shape;
      const entries = [...shape.entries].map(
        ([key, each]) => [key, key.endsWith('adapter') ? each : withOverrides(each, named, [...keys, key])] as const,
      );
      return { ...shape, entries: new Map(entries) };
    }
    case 'text':
    case 'variable':
    case 'joined':
      return keys.length === 0 ? shape : variableValue(named(keys), shape.place, shape);
    default:
      return shape;
  }
}
