import { expect, it } from 'vitest';
import { parseTarget } from '../../../redis/target/index.ts';
import { originOf } from './identity.ts';

const origin = (url: string) => originOf(parseTarget(url, { kind: 'argument', name: null, place: null }));

it.each([
  ['sentinel://s1,s2:26380/shop', 'sentinel://:secret@S2:26380,s1/shop/3'],
  ['cluster://n1:7000,n1:7001,n2:7000', 'cluster://n2:7000,n1:7001,n1:7000'],
])('%s and %s are one origin', (one, other) => {
  expect(origin(other)).toBe(origin(one));
});

it('another primary of the same Sentinels is another origin', () => {
  expect(origin('sentinel://s1,s2/shop')).not.toBe(origin('sentinel://s1,s2/cart'));
});
