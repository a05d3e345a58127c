/**
 * The former name of each option that was renamed. Programs and commands may use either name, and saved files and JSON keep the former
 * one. The manual, the help and the reports use only the current one.
 */
export const FORMER_NAMES = {
  preemptions: 'interruptions',
  maxSteps: 'answers',
  tasks: 'runs',
  mutate: 'ablate',
} as const;
