import { describe, expect, it } from 'vitest';
import { Agent, day, hour, minute, wall } from './timed-agent.fixture.ts';

describe('two months', () => {
  it.each(['2027-03-01T11:00Z', '2026-10-01T10:00Z'])('with a change of summer time, from %s', async (start) => {
    const summary = { morning: '08:00', evening: '18:00' };
    const agent = new Agent({ backup: '02:30', verify: 'every 6h', prune: 'sunday 02:30', summary }, start);
    await agent.start();
    await agent.clock.pass(61 * day);
    const of = (name: string) => agent.memory.all.filter((run) => run.name === name);
    expect(agent.memory.all.filter(({ outcome }) => outcome !== 'succeeded')).toEqual([]);
    // One on each date of the calendar.
    const dates = of('backup').map(({ started }) => wall(started)?.slice(0, 10));
    expect(dates).toHaveLength(61);
    expect(new Set(dates).size).toBe(61);
    expect(of('verify')).toHaveLength(61 * 4);
    expect(of('prune').every(({ planned }) => new Date(planned).getUTCDay() === 0)).toBe(true);
    expect(of('summary')).toHaveLength(61 * 2);
    // All three use the same store; the summary is beside it.
    expect(agent.mostAtOnce).toBeLessThanOrEqual(2);
    expect(agent.scheduler.problems()).toEqual([]);
  });
});

it('runs tasks on the same store one after another, in their order', async () => {
  const agent = new Agent({ prune: '02:00', verify: '02:00', backup: '02:00', audit: '02:00' }, '2026-12-21T00:50Z');
  await agent.start();
  await agent.clock.pass(hour);
  const begun = agent.outcomes.map(([name, , started]) => `${name} ${started?.slice(11)}`);
  expect(begun).toEqual(['backup 02:00', 'audit 02:00', 'verify 02:10', 'prune 02:20']);
});

it('holds back what is paused, and runs it once afterwards', async () => {
  const agent = new Agent({ audit: 'every 1h', verify: 'every 1h' }, '2026-12-21T00:50Z');
  agent.paused = 'audit';
  await agent.start();
  await agent.clock.pass(3 * hour);
  expect(agent.begun).not.toContainEqual(expect.stringContaining('audit'));
  agent.paused = null;
  await agent.clock.pass(minute);
  expect(agent.begun.filter((text) => text.startsWith('audit'))).toEqual(['audit 2026-12-21 04:00']);
  expect(agent.scheduler.problems()).toEqual([]);
});

it('holds back a task that is paused while it waits for another one', async () => {
  const agent = new Agent({ backup: '02:00', prune: '02:00' }, '2026-12-21T00:50Z');
  await agent.start();
  await agent.clock.pass(15 * minute);
  agent.paused = 'prune';
  await agent.clock.pass(hour);
  expect(agent.begun).toHaveLength(1);
  agent.paused = null;
  await agent.clock.pass(minute);
  expect(agent.begun).toHaveLength(2);
});

it('leaves out the times that come while a task still runs', async () => {
  const agent = new Agent({ backup: '*/15 * * * *' }, '2026-12-21T00:50Z');
  agent.takesMs = 40 * minute;
  await agent.start();
  await agent.clock.pass(2 * hour);
  expect(agent.begun).toEqual(['02:00', '02:45', '03:30'].map((time) => `backup 2026-12-21 ${time}`));
});

describe('a task that fails', () => {
  it('is tried again three times, and is a problem until it works', async () => {
    const agent = new Agent({ backup: { at: '02:00', target: 'cache' } }, '2026-12-21T00:50Z');
    agent.takesMs = 0;
    agent.result = () => ({ ok: false, summary: 'the disk is full.', cause: 'backup/failed', next: 'df' });
    await agent.start();
    await agent.clock.pass(20 * hour);
    const problem = {
      task: 'backup cache',
      since: Date.parse('2026-12-21T01:00Z'),
      headline: 'The backup of cache failed: the disk is full.',
      cause: 'backup/failed',
      next: 'df',
      isCommand: true,
    };
    expect(agent.scheduler.problems()).toEqual([problem]);
    expect(agent.outcomes.map(([, , started]) => started?.slice(11))).toEqual(['02:00', '02:05', '02:35', '04:35']);
    await agent.clock.pass(day);
    expect(agent.memory.all).toHaveLength(8);
    expect(agent.scheduler.problems()).toEqual([problem]);
    agent.result = () => ({ ok: true, summary: 'Done.' });
    await agent.clock.pass(day);
    expect(agent.memory.all).toHaveLength(9);
    expect(agent.scheduler.problems()).toEqual([]);
  });

  it('is not tried again where that cannot help, or where its next time is near', async () => {
    const agent = new Agent({ audit: '02:00', backup: 'every 5m' }, '2026-12-21T00:59Z');
    agent.takesMs = 0;
    agent.result = () => ({ ok: false, summary: 'Something is wrong.', isFinal: true });
    await agent.start();
    await agent.clock.pass(hour);
    expect(agent.memory.all.filter(({ name }) => name === 'audit')).toHaveLength(1);
    agent.result = () => ({ ok: false, summary: 'Something is wrong.' });
    const { length } = agent.memory.all;
    await agent.clock.pass(hour);
    expect(agent.memory.all).toHaveLength(length + 12);
  });

  it('is one that throws, too', async () => {
    const agent = new Agent({ backup: '02:00' }, '2026-12-21T00:59Z');
    agent.result = () => {
      throw new Error('what a surprise.');
    };
    await agent.start();
    await agent.clock.pass(12 * minute);
    expect(agent.headlines).toEqual(['The backup failed: what a surprise.']);
  });
});

describe('a drill that disturbs apps', () => {
  const drill = { at: '02:00', what: 'failover' };

  it('runs at its time, and not again when it fails', async () => {
    const agent = new Agent({ drill }, '2026-12-21T00:50Z');
    agent.result = () => ({ ok: false, summary: 'No server accepted writes for 31 s.' });
    await agent.start();
    await agent.clock.pass(20 * hour);
    expect(agent.begun).toEqual(['drill failover 2026-12-21 02:00']);
    expect(agent.headlines).toEqual(['The failover drill failed: No server accepted writes for 31 s.']);
  });

  it('never runs later: not after a pause, a long backup or a restart', async () => {
    const agent = new Agent({ drill, backup: '01:30' }, '2026-12-21T00:20Z');
    agent.takesMs = hour;
    await agent.start();
    await agent.clock.pass(day - hour);
    agent.paused = 'drill failover';
    await agent.clock.pass(3 * hour);
    agent.paused = null;
    await agent.clock.pass(hour);
    agent.kill();
    await agent.clock.pass(day);
    await agent.start();
    await agent.clock.pass(hour);
    expect(agent.begun.filter((text) => text.startsWith('drill'))).toEqual([]);
    expect(agent.headlines).toContainEqual(expect.stringMatching(/^The failover drill of .* didn't run: /));
  });
});
