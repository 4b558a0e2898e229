import { expect, test } from 'vitest';
import { fixingRelease, flawsOfPackage, flawsOfRelease } from './affected.ts';
import { flaws, securityReleases } from './table.ts';
import { branchOf } from './versions.ts';

const products = ['Redis', 'Valkey'] as const;
const ids = (found: readonly { id: string }[] | null) => found?.map(({ id }) => id);

test.for(flaws)('$id is rated high, has a source, and names each branch once', (flaw) => {
  expect(flaw.score).toBeGreaterThanOrEqual(7);
  expect(flaw.source).toMatch(/^https:\/\//);
  expect(flaws.filter(({ id }) => id === flaw.id)).toHaveLength(1);
  for (const { fixed = [], unfixed = [] } of products.map((product) => flaw[product] ?? { fixed: [], unfixed: [] })) {
    const branches = [...fixed.map(branchOf), ...unfixed];
    expect(branches).toEqual([...new Set(branches)]);
  }
});

test.for(products)('no release of %s that we recommend has a flaw of the table', (product) => {
  for (const release of securityReleases[product]) {
    expect([release, flawsOfRelease(product, release)]).toEqual([release, []]);
    expect(fixingRelease(product, release)).toBeNull();
  }
});

test('versions are compared within their branch, and never across products', () => {
  expect(ids(flawsOfRelease('Redis', '5.0.14'))).toContain('CVE-2025-49844');
  expect(ids(flawsOfRelease('Redis', '7.4.5'))).toContain('CVE-2025-49844');
  expect(ids(flawsOfRelease('Redis', '7.4.6'))).not.toContain('CVE-2025-49844');
  expect(ids(flawsOfRelease('Redis', '8.0.5'))).not.toContain('CVE-2025-49844');
  expect(ids(flawsOfRelease('Valkey', '8.0.5'))).toContain('CVE-2025-49844');
});

test.for(['255.255.255', '7.9.240', '8.1.240', '99.0.0', '7.4', '', 'unstable'])('%s has no known flaw', (version) => {
  expect([flawsOfRelease('Redis', version), fixingRelease('Redis', version)]).toEqual([[], null]);
});

test('a branch without fixes leads to the next one that gets them', () => {
  const branches = ['5.0.14', '7.0.15', '7.4.2', '8.0.6'].map((each) => branchOf(fixingRelease('Redis', each) ?? ''));
  expect(branches).toEqual(['6.2', '7.2', '7.4', '8.2']);
});

test('an RPM whose changelog names a flaw has its fix', () => {
  const rpm = { manager: 'dnf', system: 'rhel-9.2' } as const;
  expect(ids(flawsOfPackage('Redis', rpm, '6.2.7-1.el9_2'))).toContain('CVE-2025-49844');
  const patched = { ...rpm, patched: ['CVE-2025-49844'] };
  expect(ids(flawsOfPackage('Redis', patched, '6.2.7-1.el9_2'))).not.toContain('CVE-2025-49844');
});
