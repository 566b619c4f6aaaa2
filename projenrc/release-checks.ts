import { github } from 'projen';

/** Makes the job `release`, on which all publishing jobs depend, wait until these workflows have passed. */
export function requireBeforeRelease(gitHub: github.GitHub, checks: readonly github.GithubWorkflow[]): void {
  const release = gitHub.tryFindWorkflow('release')!;
  const names = checks.map(({ name }) => name);
  for (const name of names) {
    release.addJob(name, {
      uses: `./.github/workflows/${name}.yml`,
      permissions: { contents: github.workflows.JobPermission.READ },
    });
  }
  release.file!.addOverride('jobs.release.needs', names);
}
