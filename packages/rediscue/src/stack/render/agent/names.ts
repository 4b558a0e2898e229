/** The stack's name in the agent's commands: `rediscue backup restore latest --to stack`. */
export const agentTarget = 'stack';

/**
 * The addresses of the stack's proxies, separated by commas. It is no setting, because an agent with an older image
 * would refuse that and stop.
 */
export const proxyVariable = 'REDISCUE_STACK_PROXY';
