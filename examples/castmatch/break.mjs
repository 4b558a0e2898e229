#!/usr/bin/env node
// break.mjs incident | exited | unpublished | duplicate
import { engine, leftOver, like, redis, setPorts } from './engine.mjs';

const faults = {
  /** The service loses its `ports`, is created again, and stops. */
  incident() {
    setPorts(false);
    faults.unpublished();
    faults.exited();
  },
  /** Someone frees memory on the machine. */
  exited: () => engine('stop', '--time', '2', redis),
  /** Someone creates it again by hand, and forgets the port. */
  unpublished: () => like(['run', '--detach'], redis, { isPublished: false }),
  /** Someone tries another one with the same port, and leaves it there. */
  duplicate() {
    engine('stop', '--time', '2', redis);
    like(['run', '--detach'], leftOver, { isPublished: true });
    engine('stop', '--time', '2', leftOver);
    engine('start', redis);
  },
};

const fault = faults[process.argv[2]];
if (!fault) {
  console.error(`usage: break.mjs ${Object.keys(faults).join(' | ')}`);
  process.exit(2);
}
fault();
