/** Whether commands have changed a server since its start. Null: it doesn't say. */
export interface SetByHand {
  settings: boolean | null;
  users: boolean | null;
  /** Its file is newer than the server even if nobody has edited it. */
  hasRewritten?: boolean;
}

/** `info`: a field of INFO, with the counts of commands. */
export function setByHand(info: (field: string) => string | undefined): SetByHand {
  const has = (command: string): boolean => info(`cmdstat_${command}`) !== undefined;
  // Before 7.0, a server doesn't count subcommands.
  const otherwise = has('config') || has('config|resetstat') ? null : false;
  return {
    settings: has('config|set') || otherwise,
    users: has('acl|setuser') || has('acl|deluser') || otherwise,
    hasRewritten: has('config|rewrite'),
  };
}

/** Then a file without a password may be older than the password, however new the file is. */
export const mayHaveSetPassword = ({ settings, users }: SetByHand): boolean => settings !== false || users !== false;
