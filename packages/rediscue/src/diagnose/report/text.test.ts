import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { namespaceLogsPart, otherUserAdvice } from '../../facts/diagnosis/not-checked.ts';
import type { Report, RootCause } from './contract.ts';
import { renderJunit } from './junit.ts';
import { renderMarkdown } from './markdown.ts';
import { plain } from './options.ts';
import { healthySample, sample } from './sample.fixture.ts';
import { renderText } from './text.ts';

describe('the text of a report', () => {
  it('says what is wrong, where, and one fix', () => {
    expect(renderText(sample, plain)).toMatchSnapshot();
  });

  it('shows codes, evidence and every fix with -v', () => {
    expect(renderText(sample, { ...plain, verbose: true })).toMatchSnapshot();
  });

  it('shows a warning about a server once, although two targets use that server', () => {
    const warnings = sample.rootCauses.slice(0, 1).map((root): RootCause => ({ ...root, severity: 'warning' }));
    const textOf = (rootCauses: RootCause[]) => renderText({ ...healthySample, rootCauses }, plain);
    expect(textOf([...warnings, ...warnings])).toBe(textOf(warnings));
  });

  it("says what a warning's commands need, and that they can delete data", () => {
    const rootCauses = sample.rootCauses.slice(0, 1).map(
      (root): RootCause => ({
        ...root,
        severity: 'warning',
        remedies: root.remedies.map((each) => ({ ...each, needs: ['password'], risk: 'destructive' })),
      }),
    );
    expect(renderText({ ...healthySample, rootCauses }, { ...plain, verbose: true })).toContain(
      "\n    Set REDISCLI_AUTH to the application's password first.\n    Careful: this can delete data.\n",
    );
  });

  it.each(['critical', 'warning'] as const)(
    'leads from a %s finding to the runbook that is its only fix',
    (severity) => {
      const [root] = sample.rootCauses as [RootCause];
      const only = { commands: [], places: [], edits: [], needs: [], runbook: 'recreate-container' };
      const rootCauses = [{ ...root, severity, remedies: root.remedies.map((each) => ({ ...each, ...only })) }];
      const text = renderText({ ...healthySample, rootCauses }, plain);
      expect(text).toMatch(/^ {4,}rediscue run recreate-container/m);
      expect(text).not.toContain('Or let');
    },
  );

  it.each([
    ['Set the port there. Then: rediscue run recreate-container', false],
    ['Save first: rediscue backup create', true],
  ])('asks for an edit once, and keeps other refusals: %s', (hint, isShown) => {
    const [root] = sample.rootCauses as [RootCause];
    const offer = { state: 'refused', why: 'of its file', hint } as const;
    const refused = { runbook: 'publish-port', places: [{ file: 'compose.yml', line: 3 }], offer };
    const rootCauses = [{ ...root, remedies: root.remedies.map((each) => ({ ...each, ...refused })) }];
    const text = renderText({ ...sample, rootCauses }, plain);
    expect(text.includes("can't do this now")).toBe(isShown);
    expect(text).toContain(`\n    ${hint.split(': ')[1]}`);
  });

  it.each([
    ['rotate-passwords', 'Or edit nothing, and let Rediscue do it'],
    ['recreate-container', 'After that, let Rediscue apply it'],
  ])('says whether %s replaces an edit or follows it', (runbook, words) => {
    const [root] = sample.rootCauses as [RootCause];
    const withEdit = { runbook, places: [{ file: '.env', line: 3 }], offer: { state: 'possible' } as const };
    const rootCauses = [{ ...root, remedies: root.remedies.map((each) => ({ ...each, ...withEdit })) }];
    expect(renderText({ ...sample, rootCauses }, plain)).toContain(`\n\n  ${words}, with a plan and an undo:\n`);
  });

  it.each(['critical', 'warning'] as const)('shows %s findings with the same fix as one item', (severity) => {
    const [root] = sample.rootCauses as [RootCause];
    const [remedy] = root.remedies as [RootCause['remedies'][number]];
    const finding = (summary: string, command: string): RootCause => ({
      ...root,
      severity,
      summary,
      remedies: [{ ...remedy, title: 'Start the cache', commands: [command] }],
    });
    const textOf = (command: string) => {
      const rootCauses = [finding('Web fails.', 'docker start a'), finding('Jobs fail.', command)];
      return renderText({ ...(severity === 'warning' ? healthySample : sample), rootCauses }, plain).replace(
        /\s+/g,
        ' ',
      );
    };
    const parts = /Web|Jobs|Start the cache/g;
    expect(textOf('docker start a').match(parts)).toEqual(['Web', 'Jobs', 'Start the cache']);
    // Only the leading error has its step.
    const second = severity === 'warning' ? ['Start the cache'] : [];
    expect(textOf('docker start b').match(parts)).toEqual(['Web', 'Start the cache', 'Jobs', ...second]);
  });

  it('says once what the user may not ask on several servers', () => {
    const denied = ['a:1', 'b:1'].flatMap((server) =>
      ['config', 'slowlog'].map((probe) => ({
        what: `${probe} of ${server}`,
        deniedProbe: probe,
        why: `NOPERM. ${otherUserAdvice('+x')}`,
      })),
    );
    const notChecked = [...denied, { what: 'the log', why: 'it is gone' }];
    expect(renderText({ ...healthySample, notChecked }, plain).replace(/\s+/g, ' ')).toContain(
      'Checking settings and slow log needs an admin login. 1 other thing could not be checked.',
    );
  });

  it('names the right that is missing to read the logs of the apps', () => {
    const notChecked = [{ ...namespaceLogsPart('shop'), why: 'your account needs pods/log' }];
    expect(renderText({ ...healthySample, notChecked }, plain).replace(/\s+/g, ' ')).toContain(
      'Not checked: the logs of the namespace shop. Your account needs pods/log.',
    );
  });

  it('is short when Redis is healthy', () => {
    expect(renderText(healthySample, plain)).toMatchInlineSnapshot(`
      "✔ Redis is working

        Target    redis://queue.example:6380/0
        Server    Redis 7.2.5, primary, up 1 day
        Memory    1.0 MiB, no limit
        Clients   3
      "
    `);
  });

  it('names the target that was not checked beside a healthy one', () => {
    const other = { name: 'redis://far.example:6379', declaredIn: [], looked: false };
    const report = { ...healthySample, targets: [...healthySample.targets, other] };
    expect(renderText(report, plain)).toContain('Redis is working on 1 of 2 targets. The rest could not be checked');
    expect(renderText(report, plain)).toMatch(/redis:\/\/far.example:6379 +not checked/);
    expect(renderMarkdown(report, plain)).toContain('(not checked: `redis://far.example:6379`)');
    expect(renderJunit(report, plain)).toContain('tests="2" failures="0" errors="0" skipped="1"');
    const unknown = renderText({ ...report, status: 'unknown', targets: [other] }, plain);
    expect(unknown).toContain('? redis://far.example:6379 could not be checked');
  });

  it('is pure ASCII where the terminal shows no more', () => {
    expect(renderText(sample, { ...plain, unicode: false, verbose: true })).toMatch(/^[\n\x20-\x7e]*$/);
  });

  it('has colours only when wanted, and the same words with them', () => {
    const coloured = renderText(sample, { ...plain, colour: true });
    expect(coloured).toContain('\x1b[');
    expect(stripVTControlCharacters(coloured)).toBe(renderText(sample, plain));
  });

  it("never passes a server's control characters on", () => {
    expect(renderText(sample, { ...plain, verbose: true })).not.toMatch(/[\x00-\x09\x0b-\x1f\x7f-\x9f]/);
  });

  it('keeps a check whole that a person copies, and breaks a sentence', () => {
    const check =
      'cmp /var/lib/a-rather-long-name/of-a-folder/dump.rdb /var/lib/a-rather-long-name/of-a-folder/dump.rdb.damaged';
    const shown = (verify: string, more: { verifyIsObservation?: true } = {}) =>
      renderText(
        {
          ...sample,
          rootCauses: sample.rootCauses.map((root) => ({
            ...root,
            remedies: root.remedies.map((each) => ({ ...each, verify, ...more })),
          })),
        },
        { ...plain, verbose: true },
      );
    expect(shown(check)).toContain(`\n    ${check}\n`);
    expect(
      shown(`both of them ${'say the same again, '.repeat(8)}and then it works`, { verifyIsObservation: true })
        .split('\n')
        .filter((line) => line.length > plain.width),
    ).toHaveLength(
      renderText(sample, { ...plain, verbose: true })
        .split('\n')
        .filter((line) => line.length > plain.width).length,
    );
  });

  it.each([40, 60, 80, 120])('fits %d columns, except for commands and addresses that must stay whole', (width) => {
    const long = renderText(sample, { ...plain, width, verbose: true })
      .split('\n')
      .filter((line) => line.length > width);
    expect(
      long.filter((line) => !/systemctl|export|redis-cli|rediscue|redis:\/\/|Put the password|e\d /.test(line)),
    ).toEqual([]);
  });

  it('asks what only a person knows, with the place and the command that changes it', () => {
    const [root] = sample.rootCauses as [RootCause];
    const [target] = sample.targets as [Report['targets'][number]];
    const source = { kind: 'file', name: 'REDIS_URL', place: { file: '.env', line: 3 } };
    const edits = [{ file: '.env', line: 3, find: ':6379', replace: ':6390' }];
    const text = renderText(
      {
        ...sample,
        targets: [target],
        links: sample.links?.slice(0, 1).map((link) => ({ ...link, stage: 'connection' })) ?? [],
        rootCauses: [
          {
            ...root,
            code: 'network/nothing-listening',
            summary: 'Nothing is running on cache.example:6379.',
            remedies: [],
            question: {
              text: 'Redis is running on port 6390. Did you mean that one?',
              port: 6390,
              edits,
              sendsPassword: true,
            },
          },
        ],
        evidence: [
          {
            id: 'e0',
            probe: 'target',
            subject: '',
            target: target.name,
            at: sample.takenAt,
            durationMs: 0,
            data: { sources: [source] },
          },
        ],
        notChecked: [],
      },
      { ...plain, width: 80 },
    );
    expect(text).toMatchInlineSnapshot(`
      "✖ Can't reach Redis with REDIS_URL in .env

        Nothing is running on cache.example:6379.
        Set in .env, line 3: REDIS_URL=redis://app:***@cache.example:6379/0

        Redis is running on port 6390. Did you mean that one?
        To change the port in .env:
          rediscue diagnose --fix

        What to do: rediscue explain network/nothing-listening

        Details: rediscue diagnose -v
      "
    `);
  });

  it('shows several servers with one cause as one item, and two causes of one server as two', () => {
    const down = (port: number, title: string): RootCause => ({
      ...(sample.rootCauses[0] as RootCause),
      key: `${port} ${title}`,
      code: 'network/nothing-listening',
      summary: `Nothing is running on 127.0.0.1:${port}.`,
      where: [{ file: 'sentinels.conf', line: port }],
      evidence: [],
      remedies: [
        {
          title,
          commands: [`redis-server --port ${port}`],
          risk: 'safe',
          runbook: null,
          verify: '',
          changes: true,
          needs: [],
          places: [],
        },
      ],
    });
    const shown = (...rootCauses: RootCause[]) => renderText({ ...sample, rootCauses }, plain);
    const one = shown(down(1, 'Start 127.0.0.1:1'), down(2, 'Start 127.0.0.1:2'), down(3, 'Start 127.0.0.1:3'));
    expect(one).toContain('The same for sentinels.conf:2, sentinels.conf:3.');
    expect(one).not.toContain('! ');
    for (const port of [1, 2, 3]) expect(one).toContain(`    redis-server --port ${port}\n`);
    const second = { ...down(1, 'Start it'), remedies: down(2, 'Start it').remedies };
    expect(shown(down(1, 'Start it'), second)).toContain('\n  ! Nothing is running');
  });
});
