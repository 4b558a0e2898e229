export const isRoot = (): boolean => process.getuid?.() === 0;

/** Whether the person's shell needs sudo for what only root may do. Root's own machine often has no sudo. */
export const usesSudo = (): boolean => process.getuid !== undefined && (!isRoot() || Number(process.env.SUDO_UID) > 0);

/** The reason of everything that was not checked for lack of rights. */
export const needsSudo = 'this user may not read it; run this with sudo, or as the user of the server';

/** The command line adds the command to this sentence. */
export const againWithSudo = 'Run this with sudo.';
