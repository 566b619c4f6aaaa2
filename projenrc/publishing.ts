import { JsonPatch, github } from 'projen';

/** The steps with which projen's publishing jobs check out the sources and pack them again. */
function repackingSteps(language: string): string[] {
  return [
    'checkout',
    'install_dependencies',
    'extract_build_artifact',
    'move_build_artifact_out_of_the_way',
    `create_${language}_artifact`,
    `collect_${language}_artifact`,
  ];
}

/** Removes consecutive steps of a job. The patch fails if projen moves or renames one of them. */
function removeSteps(job: string, first: number, ids: readonly string[]): JsonPatch[] {
  const step = `/jobs/${job}/steps/${first}`;
  return ids.flatMap((id) => [JsonPatch.test(`${step}/id`, id), JsonPatch.remove(step)]);
}

/** The steps after the build, in the workflows `build` and `release`. They leave both packages in dist/, and test those files. */
export const PACKAGE_STEPS: github.workflows.JobStep[] = [
  { name: 'Set up Python', uses: 'actions/setup-python@v7.1.0', with: { 'python-version': '3.15' } },
  { name: 'Build the Python package', run: 'npx projen package:python' },
  { name: 'Test the packages', run: 'npx projen test:packages' },
];

/** Makes the publishing jobs upload the files that `PACKAGE_STEPS` have tested. They get no sources, so they cannot compile anything. */
export function publishTestedFiles(gitHub: github.GitHub): void {
  gitHub.tryFindWorkflow('release')!.file!.patch(
    ...removeSteps('release_npm', 3, repackingSteps('js')),
    ...removeSteps('release_pypi', 4, repackingSteps('python')),
    // No file names a registry's host, and this one is the publisher's default.
    JsonPatch.remove('/jobs/release_npm/steps/3/env/NPM_REGISTRY'),
  );
  // These jobs would only pack a second time.
  const build = gitHub.tryFindWorkflow('build')!;
  for (const job of ['package-js', 'package-python']) build.removeJob(job);
}
