import { jsonText } from '../../common/json-text.ts';
import { milliseconds, plural } from '../../common/text/layout.ts';
import { together, usersText } from '../../run/rotation/words.ts';
import type { RotationDrillDocument } from '../../verify/drills/contract.ts';
import type { Outcome, World } from '../command.ts';
import { sentences } from '../sentences.ts';

/** What a rotation measured, for a person or a program, and for the history. */
export function rotationResult(
  measured: Omit<RotationDrillDocument, 'summary' | 'isInTime'>,
  limitMs: number,
  json: boolean,
  world: World,
): { outcome: Outcome; found: { summary: string; recoveryMs: number; lostWrites: number } } {
  const { user, isOwnUser, isRotated, why, isAppValid } = measured;
  const { writes, failedWrites, waitedMs, refusedMs, refusedClients, durationMs } = measured;
  const longest = Math.max(waitedMs, refusedMs);
  const isInTime = longest <= limitMs;
  const failures = [
    ...(isAppValid ? [] : ["Not all servers accept your app's password. Find out why: rediscue diagnose"]),
    ...(isRotated ? [] : [`The password of ${usersText([user])} is as before: ${why ?? 'the change was not done'}.`]),
    ...(failedWrites === 0 ? [] : [`${plural(failedWrites, 'write')} failed, also when it was tried again.`]),
    ...(isInTime
      ? []
      : [`A client had to wait for ${milliseconds(longest)}, which is over the limit of ${milliseconds(limitMs)}.`]),
  ];
  const refused =
    refusedClients.length === 0
      ? 'No client was refused.'
      : `${together(refusedClients)} ${refusedClients.length === 1 ? 'was' : 'were'} refused, for ${milliseconds(refusedMs)}.`;
  const lines = [
    ...(isRotated
      ? [`The password of ${usersText([user])} was changed on all servers in ${milliseconds(durationMs)}.`]
      : []),
    refused,
    `The test client wrote ${plural(writes, 'time')}, and waited ${milliseconds(waitedMs)} at most.`,
    ...(isOwnUser ? [`${user} is deleted. Your app's password is as before.`] : []),
  ];
  const summary = failures[0] ?? refused;
  const document: RotationDrillDocument = { ...measured, summary, isInTime };
  const text = sentences([...failures, ...lines, ''].join('\n'), world.stdout);
  return {
    outcome: { status: failures.length === 0 ? 0 : 1, stdout: json ? jsonText(document) : text },
    found: { summary, recoveryMs: longest, lostWrites: failedWrites },
  };
}
