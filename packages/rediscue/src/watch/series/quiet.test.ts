import { describe, expect, test } from 'vitest';
import { minutes } from '../../diagnose/judge/causes/alerts/index.ts';
import { Fleet } from './fleet.fixture.ts';

describe('a rule that counts in a window', () => {
  const refusing = (everySeconds: number) => {
    const fleet = new Fleet([{ group: 'shop', host: 'one', name: 'shop-1' }]);
    fleet.run(60, everySeconds);
    let count = 0;
    const refuse = (times: number, apartSeconds: number) =>
      Array.from({ length: times }).flatMap(() => {
        count += 1;
        fleet.server('shop-1').values = { redis_rejected_connections_total: count };
        return fleet.run(apartSeconds, everySeconds);
      });
    return { fleet, refuse };
  };

  test.each([
    [1, 20],
    [15, 60],
  ])('with a probe every %i s, ends within %i s of its last count', (everySeconds, withinSeconds) => {
    const { fleet, refuse } = refusing(everySeconds);
    expect(refuse(20, everySeconds)).toEqual(['ticket connections-refused shop-1']);
    expect(fleet.run(withinSeconds, everySeconds)).toEqual(['resolved connections-refused shop-1']);
    expect(fleet.run(minutes(6), everySeconds)).toEqual([]);
  });

  test('does not come back when a restart sets its counter to zero', () => {
    const { fleet, refuse } = refusing(1);
    refuse(20, 1);
    fleet.run(30, 1);
    fleet.server('shop-1').values = { redis_rejected_connections_total: 0 };
    expect(fleet.run(60, 1)).toEqual([]);
  });

  test('stays while it counts something every minute', () => {
    const { refuse } = refusing(5);
    refuse(2, 60);
    expect(refuse(10, 60)).toEqual([]);
  });
});
