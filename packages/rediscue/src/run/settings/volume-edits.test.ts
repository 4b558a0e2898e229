import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { edited } from '../../diagnose/judge/actions/edit.ts';
import { volumeEdits } from './volume-edits.ts';

const service = 'services:\n  redis:\n    image: redis:8\n';

describe.each(['\n', '\r\n'])('with the line end %j', (end) => {
  function after(text: string, stray: string | null = null) {
    const bytes = Buffer.from(text.replaceAll('\n', end));
    const edits = volumeEdits(bytes, 'redis', '/data', stray);
    const changed = edits?.reduce<Buffer>((now, edit) => edited(now, { file: 'a.yaml', ...edit }) as Buffer, bytes);
    return changed ? parse(changed.toString()) : null;
  }

  test.each([
    service,
    service.replaceAll('  ', '    ').trimEnd(),
    `volumes:\n  db:\n${service}`,
    `${service}    volumes:\n      - ./a.conf:/a.conf\nvolumes:\n`,
    `${service}    volumes:\n    - ./a.conf:/a.conf\nvolumes: { db: {} }\n`,
    `${service}    volumes: [./a.conf:/a.conf]\n`,
  ])('adds a volume to %j', (text) => {
    const { services, volumes } = after(text);
    expect([services.redis.volumes[0], volumes['redis-data']]).toEqual(['redis-data:/data', {}]);
  });

  test("doesn't take a volume that exists", () => {
    expect(after(`${service}volumes:\n  redis-data:\n`).services.redis.volumes).toEqual(['redis-data-2:/data']);
  });

  test.each([
    ['saved:/var/lib/redis:z', 'saved:/data:z'],
    ['source: saved\n        target: /var/lib/redis', { source: 'saved', target: '/data' }],
  ])('moves %j', (mount, moved) => {
    expect(after(`${service}    volumes:\n      - ${mount}\n`, '/var/lib/redis').services.redis.volumes).toEqual([
      moved,
    ]);
  });

  test.each([
    'services:\n  redis: &all\n    image: redis:8\n  other: *all\n',
    'services:\n  redis: { image: redis }\n',
  ])('leaves %j to a person', (text) => expect(after(text)).toBeNull());
});
