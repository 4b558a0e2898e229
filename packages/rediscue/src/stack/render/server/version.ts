import { imageName, tagOf } from '../../../common/image-name.ts';
import type { Deployment } from '../deployment.ts';

export const isValkey = ({ image }: Pick<Deployment, 'image'>): boolean => imageName(image).includes('valkey');

/**
 * The version in the image's tag. What the tag leaves out is the newest: `7` is the last 7.x. Only Valkey has versions
 * from 9 on, and Redis doesn't start with the rights that those need.
 */
export function versionOf({ image }: Pick<Deployment, 'image'>): readonly number[] {
  const newest = Number.POSITIVE_INFINITY;
  const [, major, minor = newest] = /^v?([5-9]|1\d)(?:\.(\d+)|-|$)/.exec(tagOf(image) ?? '') ?? [];
  return [Number(major ?? (isValkey({ image }) ? newest : 8)), Number(minor)];
}
