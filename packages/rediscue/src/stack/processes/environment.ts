/**
 * Environment of the programs that a stack starts. Ours may hold secrets, and they need none of it. If it names a
 * folder for compiled code, our own programs share that: from a checkout, they start in half the processor time.
 */
export function environmentOfPrograms(): Record<string, string | undefined> {
  const { PATH, NODE_COMPILE_CACHE } = process.env;
  return { PATH, LANG: 'C.UTF-8', ...(NODE_COMPILE_CACHE !== undefined && { NODE_COMPILE_CACHE }) };
}
