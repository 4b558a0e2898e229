import type { ObjectOf } from '../../../../facts/index.ts';
import type { Files } from '../reading.ts';
import { partsOfName } from '../settings/name-parts.ts';
import type { Dependency } from './dependencies.ts';
import { servicesOf } from './known-charts.ts';

/** A Redis that the chart brings along, and the ends of its Services. */
interface BundledRedis {
  /** `redis` of `RELEASE-redis-master`; null where the release alone is the name. */
  name: string | null;
  services: string[];
}

/** Places where a chart's templates name a Service of its bundled Redis. */
export function templateHosts(folder: string, redis: readonly Dependency[], files: Files): ObjectOf<'chart-host'>[] {
  const known = redis.flatMap(({ alias, known: chart, values }): BundledRedis[] =>
    chart === null || values.text('fullnameOverride', ...(chart.isNamedAfterRelease?.unless ?? [])) !== null
      ? []
      : [
          {
            name: chart.isNamedAfterRelease ? null : (values.text('nameOverride') ?? alias),
            services: servicesOf(chart, values, ''),
          },
        ],
  );
  if (known.length === 0) return [];
  const templates = files.paths.filter((path) => path.startsWith(`${folder}templates/`));
  const texts = templates.map((path) => files.text(path) ?? '').join('\n');
  const helpers = definesIn(texts);
  return known.flatMap((own) => {
    const forms = own.name === null ? [afterRelease] : formsOf(own.name, helpers);
    const name = own.name === null ? 'RELEASE' : `RELEASE-${own.name}`;
    return [...templates, `${folder}values.yaml`].flatMap((file) => {
      const lines = (files.text(file) ?? '').split('\n');
      return lines.flatMap((line, index) =>
        forms
          .flatMap((form) => [...line.matchAll(form)])
          .filter((match) => mayBeService.test(match[2] ?? '') && isHost(lines, index, match))
          .filter(([whole]) => own.name !== null || (isOfRedis(lines, index) && !texts.includes(`name: ${whole}`)))
          .map(({ 1: written = '', 2: end = '', index: at }): ObjectOf<'chart-host'> => {
            const place = { file, line: index + 1, column: at + 1 };
            return { kind: 'chart-host', name, place, data: { written, end, services: own.services } };
          }),
      );
    });
  });
}

/** A template with a name of its own, up to the next one. */
const definesIn = (text: string): { name: string; body: string }[] =>
  text.split(/\{\{-?\s*define\s+(?=")/).flatMap((part) => {
    const [, name, body = ''] = /^"([\w.-]+)"(.*)$/s.exec(part) ?? [];
    return name === undefined ? [] : [{ name, body }];
  });

const releaseName = String.raw`\{\{-?\s*(?:[\w.$]+\s*\|\s*default\s+)?\$?\.Release\.Name\s*-?\}\}`;
/** `RELEASE-master`, as other charts call it. Most of what a chart names after its release is no Redis. */
const afterRelease = new RegExp(
  String.raw`(${releaseName})(-(?:redis-|valkey-)?(?:master|primary|leader|replicas?))\b`,
  'gi',
);

/** The ways to write `RELEASE-redis`, each with what may follow. */
function formsOf(name: string, helpers: readonly { name: string; body: string }[]): RegExp[] {
  const own = RegExp.escape(name);
  // `printf "%s-%s" .Release.Name "redis"`, or with what `nameOverride` says.
  const whole = new RegExp(`printf "%s-%s" \\$?\\.Release\\.Name ("${own}"|\\$name\\b)`);
  const isOwn = (body: string) => whole.test(body) && body.includes(`"${name}"`);
  const called = helpers.filter(({ body }) => isOwn(body)).map((helper) => RegExp.escape(helper.name));
  const forms = [
    `(\\{\\{-?\\s*\\$?\\.Release\\.Name\\s*-?\\}\\}-${own})([\\w-]*)`,
    `(%s-${own})([\\w-]*)(?=[^%]*"[^"]*\\.Release\\.Name)`,
    `(\\.Release\\.Name\\s+"${own})([\\w-]*)(?=")`,
  ];
  if (called.length > 0)
    forms.push(
      `(\\{\\{-?\\s*(?:template|include)\\s+"(?:${called.join('|')})"[^}]*\\}\\})([\\w-]*)`,
      // The name is its first argument, so it is for the first `%s`.
      `(?<="[^"%]*)(%s)([\\w-]*)(?=[^%]*"\\s+\\(include\\s+"(?:${called.join('|')})")`,
    );
  return forms.map((form) => new RegExp(form, 'g'));
}

/** `-node-0` is one pod, `-announce-0` the Service of one, and `-metrics` has only numbers. */
const mayBeService = /^(?!.*-(?:\d+|metrics)$)(?:-|$)/;

/** The line says so, or the one above it, which names the variable of a container. */
const isOfRedis = (lines: readonly string[], index: number): boolean =>
  /redis|valkey/i.test(lines.slice(/^\s*value:/.test(lines[index] ?? '') ? index - 1 : index, index + 1).join('\n'));

/** Keys that are followed by an address. */
const names = /(^|[\W_])(host(name)?|url|uri|addr(ess)?|server|endpoint|dsn|connection|broker)s?$/i;

/** By the scheme or port around it, or by the name that it is given to. */
function isHost(lines: readonly string[], index: number, match: RegExpExecArray): boolean {
  const line = lines[index] ?? '';
  const after = line.slice(match.index + match[0].length);
  if (/(redis|valkey)s?:\/\/.*$/.test(line.slice(0, match.index)) || /^(\.[\w.{} -]+)?:(\d+|\{\{)/.test(after))
    return true;
  const isNamed = (name = '') => names.test(name) || partsOfName(name)?.setting === 'HOST';
  const [, key] = /^\s*(?:-\s*)?["']?([\w.-]+)["']?\s*:/.exec(line) ?? [];
  // The variable of a container, and a part of a template, have their name in a line above.
  const above = lines.slice(Math.max(0, index - 3), index).join('\n');
  if (key === 'value') return isNamed(/name:\s*["']?([\w.-]+)["']?\s*$/.exec(above)?.[1]);
  return isNamed(key ?? /define\s+"([\w.-]+)"/.exec(above)?.[1]);
}
