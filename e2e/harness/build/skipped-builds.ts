let placeholder: string | undefined;

/** From now on, nothing is built, installed or downloaded, and each result is this value. The dry run needs only the names of images. */
export function skipBuilds(result: string): void {
  placeholder = result;
}

/** The result of every build after `skipBuilds()`, and undefined otherwise. */
export function skippedBuild(): string | undefined {
  return placeholder;
}
