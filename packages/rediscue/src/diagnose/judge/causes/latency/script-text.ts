interface Script {
  name: string | null;
  calls: readonly string[];
  start?: string | undefined;
}

/** What follows the command's name: the script's SHA or name, or its first words, or else the commands in it. */
export function scriptText(script: Script | undefined): string {
  if (script?.name) return ` ${script.name}`;
  if (script?.start) return ` \`${script.start}\``;
  return script?.calls.length ? ` of a script with ${script.calls.join(', ')}` : '';
}
