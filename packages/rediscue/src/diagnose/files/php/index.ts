import { basename } from 'node:path/posix';
import { anyPattern } from '../../../common/any-pattern.ts';
import { isOwnSource, isShowcase } from '../path-kinds.ts';
import type { Reader, ReadingProblem, Use } from '../reading.ts';
import { jsonRefusal } from '../refusal/json.ts';
import { laravelFile, readLaravel } from './laravel.ts';
import { nextcloudLogins } from './nextcloud.ts';
import { withEmptyLogins } from './predis.ts';
import { readSources } from './source.ts';
import { readSymfony, symfonyFile } from './symfony.ts';
import { cacheWithoutHost, dropIn } from './wordpress.ts';

/** What frameworks keep beside the application. */
const aside = anyPattern(
  /(^|\/)(dependencies|factories|var\/cache|storage\/framework)\//i,
  /(^|\/)(bootstrap\/cache|migrations|wp-includes|wp-admin|lang)\//i,
);
const foreignName = anyPattern(
  /(test|spec|testcase)\.php$|[._-](example|sample|template|dist|stub)\./i,
  /\.(example|sample|dist|stub|blade\.php|tpl\.php|phtml)$|^(wp-config-sample|phpunit|\.php-cs-fixer)/i,
);

const packageFile = /(?:^|\/)composer\.json$/;

/** PHP sources, Laravel's settings, and Symfony's in YAML. */
export const phpReader: Reader = {
  id: 'php',
  detect: (path) =>
    (/\.php$/i.test(path) || symfonyFile.test(path) || packageFile.test(path)) &&
    isOwnSource(path) &&
    !isShowcase(path) &&
    !aside.test(path) &&
    !foreignName.test(basename(path)),
  read(paths, files) {
    const problems: ReadingProblem[] = [];
    const sources = paths.filter((path) => /\.php$/i.test(path));
    const facades = sources.filter((path) => !laravelFile.test(path) && callsFacade(files.text(path)));
    const laravel = readLaravel(sources, files, (folder) =>
      facades.some((path) => folder === '.' || path.startsWith(`${folder}/`)),
    );
    const symfony = readSymfony(paths, files);
    problems.push(...laravel.problems, ...symfony.problems);
    for (const path of paths.filter((each) => packageFile.test(each)))
      problems.push(
        ...jsonRefusal(
          path,
          files.text(path) ?? '{}',
          { by: 'Composer', starts: true, variant: null },
          { isStrict: true },
        ),
      );
    const code = readSources(
      sources.filter((path) => !laravel.files.has(path) && !dropIn.test(path)),
      files,
      symfony.bound,
    );
    // What a client does with a variable says more than the variable's name.
    const known = new Set(code.uses.flatMap(({ library, variable }) => (library === null ? [] : variable)));
    const settings = symfony.uses.filter(({ library, variable }) => library !== null || !known.has(variable));
    const uses: Use[] = [
      ...laravel.uses,
      ...settings,
      ...nextcloudLogins(code.uses, files),
      ...cacheWithoutHost(files),
    ];
    problems.push(...code.problems);
    return { uses: withEmptyLogins(uses, files), objects: laravel.objects, files: [...laravel.files], problems };
  },
};

/** Code that talks to Laravel's Redis without a driver in between. */
const callsFacade = (text: string | null): boolean =>
  text !== null &&
  (text.includes('Illuminate\\Support\\Facades\\Redis;') || text.includes('Illuminate\\Contracts\\Redis\\'));
