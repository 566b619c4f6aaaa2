/** An error about invalid command-line arguments, with a message that is meant for the user. */
export class UsageError extends Error {}
