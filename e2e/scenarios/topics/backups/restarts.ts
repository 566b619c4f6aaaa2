export interface ContainerStatus {
  readonly name: string;
  readonly ready: boolean;
  readonly restartCount: number;
  readonly lastState: { readonly terminated?: { readonly exitCode: number } };
}

/**
 * Whether a container runs again after it has ended with this exit code. The kubelet's garbage collection can remove the
 * ended container at once, and its exit code with it. So a restart without any exit code counts too.
 */
export function hasRestartedWith({ ready, restartCount, lastState }: ContainerStatus, exitCode: number): boolean {
  return ready && restartCount > 0 && (lastState.terminated?.exitCode ?? exitCode) === exitCode;
}
