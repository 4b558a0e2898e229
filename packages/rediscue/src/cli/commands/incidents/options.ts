import { progressStates } from '../../../watch/procedure/states.ts';
import { reportedKinds, reportedResults } from '../../../watch/reports/kinds.ts';
import type { Options } from '../../command.ts';
import { project } from '../../project-option.ts';

export const options = {
  project,
  json: { type: 'boolean', what: 'Print JSON.' },
} as const satisfies Options;

export const listOptions = {
  target: {
    type: 'string',
    value: 'TARGET',
    example: 'redis://127.0.0.1:6379',
    what: 'Ask this Redis what it remembers: a URL, or a name from rediscue.yaml.',
  },
  ...options,
} as const satisfies Options;

export const noteOptions = {
  ...options,
  kind: {
    type: 'string',
    value: 'KIND',
    choices: reportedKinds,
    default: 'note',
    what: 'What it is.',
  },
  incident: { type: 'string', value: 'ID', example: '3f9a01c2', what: 'Only for this incident.' },
  who: { type: 'string', value: 'NAME', example: 'ana', what: 'Who did it. Default: you.' },
  at: {
    type: 'string',
    value: 'TIME',
    example: '10m',
    what: 'When it began: 10m ago, or "2026-12-21 14:00". Default: now, or as long ago as it took.',
  },
  duration: { type: 'string', value: 'DURATION', example: '38s', what: 'How long it took.' },
  result: {
    type: 'string',
    value: 'RESULT',
    choices: reportedResults,
    default: 'success',
    what: 'How it ended. Report `started` first and the end later, and it is still one event.',
  },
  commit: { type: 'string', value: 'HASH', example: '3f9a01c', what: 'The commit that was deployed.' },
  run: { type: 'string', value: 'URL', example: 'https://ci.example.com/8812', what: 'The pipeline that did it.' },
} as const satisfies Options;

export const doneOptions = {
  ...options,
  undo: { type: 'boolean', what: "It isn't done after all." },
} as const satisfies Options;

export const exportOptions = {
  ...options,
  to: {
    type: 'string',
    value: 'PROJECT',
    example: 'github:example/shop',
    what: 'github:OWNER/REPO or gitlab:GROUP/PROJECT. For your own server, github:https://HOST/OWNER/REPO.',
  },
} as const satisfies Options;

export const acknowledgeOptions = {
  ...options,
  as: { type: 'string', value: 'NAME', what: 'Who takes care of it. Default: your user name.' },
} as const satisfies Options;

export const saidOptions = {
  ...options,
  as: { type: 'string', value: 'NAME', example: 'ana', what: 'Who says it. Default: your user name.' },
} as const satisfies Options;

export const assignOptions = {
  ...saidOptions,
  role: {
    type: 'string',
    value: 'ROLE',
    choices: ['owner', 'commander'],
    default: 'owner',
    what: 'What they are from now on.',
  },
} as const satisfies Options;

export const progressOptions = {
  ...saidOptions,
  status: { type: 'string', value: 'STATUS', choices: progressStates, default: 'IN_PROGRESS', what: 'How it goes.' },
  next: { type: 'string', value: 'TEXT', what: 'What you do next.' },
  blockers: { type: 'string', value: 'TEXT', what: 'What keeps you from going on.' },
  eta: { type: 'string', value: 'DURATION', example: '30m', what: 'How long it still takes.' },
} as const satisfies Options;
