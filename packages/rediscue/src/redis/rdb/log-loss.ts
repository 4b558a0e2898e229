interface CheckedPart {
  file: string;
  state: string;
  bytes: number;
  lossBytes: number | null;
  zeroBytes?: number | undefined;
}

/**
 * The bytes of writes that are lost if a log ends at its first damage: the rest of that part, and all later parts.
 * Zeros at the end of a part, as after a power cut, have replaced writes, and count too. If there is nothing but them,
 * a repair loses nothing more, and this is 0. Null if the checks don't show it.
 */
export function lossOfLog(parts: readonly CheckedPart[]): number | null {
  const at = parts.findIndex(({ state }) => state !== 'ok' && state !== 'not-checked');
  const first = parts[at];
  // A base that was cut doesn't show how long it was.
  if (first?.lossBytes == null || first.file.includes('.base.')) return null;
  const lost = parts.slice(at + 1).reduce((sum, { bytes, zeroBytes = 0 }) => sum + bytes - zeroBytes, first.lossBytes);
  return lost === 0 ? 0 : parts.slice(at).reduce((sum, { zeroBytes = 0 }) => sum + zeroBytes, lost);
}
