import type { Credentials, Target } from './types.ts';

/** An administrator without a password counts only on a server whose default user is open and has all rights. */
export const adminWithPassword = ({ admin }: Pick<Target, 'admin'>): Credentials | null =>
  admin?.password == null ? null : admin;

/** The target with the administrator of another one, and with the facts about that administrator. */
export function withAdminOf({ admin, fact: { adminGiven, adminIsOpen } }: Target, target: Target): Target {
  const { adminIsOpen: _, ...fact } = target.fact;
  return { ...target, admin, fact: { ...fact, adminGiven, ...(adminIsOpen && { adminIsOpen }) } };
}
