/** Leaves out each part without which it still fails. Halves go first, because most failures need one or two parts. */
export async function reduce<Part>(
  parts: readonly Part[],
  stillFails: (parts: readonly Part[]) => Promise<boolean>,
): Promise<readonly Part[]> {
  let needed = parts;
  const leaveOut = async (some: readonly Part[]): Promise<void> => {
    const rest = needed.filter((part) => !some.includes(part));
    if (await stillFails(rest)) needed = rest;
    else if (some.length > 1) {
      const half = Math.ceil(some.length / 2);
      await leaveOut(some.slice(0, half));
      await leaveOut(some.slice(half));
    }
  };
  if (parts.length > 0) await leaveOut(parts);
  return needed;
}
