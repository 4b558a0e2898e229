import type { Credentials, Target } from './types.ts';

/** An administrator without a password counts only on a server whose default user is open and has all rights. */
export const adminWithPassword = ({ admin }: Pick<Target, 'admin'>): Credentials | null =>
  admin?.password == null ? null : admin;
