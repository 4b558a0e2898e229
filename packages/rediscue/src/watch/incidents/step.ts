/** The next step: a sentence, a command, or a sentence that leads to a command. */
export interface Step {
  text: string | null;
  command: string | null;
  /** The command runs a runbook. */
  isRunbook?: true;
}

export const advice = (text: string, command: string | null = null): Step => ({ text, command });
export const commandStep = (command: string): Step => ({ text: null, command });
export const runbookStep = (text: string, command: string): Step => ({ text, command, isRunbook: true });

/** A step as one line, for messages and JSON. */
export function stepText(step: Step | null): string | null {
  if (step === null) return null;
  const { text, command, isRunbook } = step;
  return text === null || command === null ? (text ?? command) : `${text}${isRunbook ? '. Runbook' : ''}: ${command}`;
}

/** A step as it is stored and sent: `next` is the line that people read. */
export const stepFields = (step: Step | null): { next: string | null; step: Step | null } => ({
  next: stepText(step),
  step,
});
