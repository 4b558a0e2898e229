/** The subject of facts about the machine on which Rediscue runs. */
export const thisMachine = 'this machine';
/** The subject of what providers say. */
export const theCloud = 'the cloud';
