import { githubReport } from './github';
import { jsonReport } from './json';
import { junitReport } from './junit';
import type { CheckReport } from './report';
import { sarifReport } from './sarif';
import { textReport } from './text';

export const REPORTS: Readonly<Record<string, (report: CheckReport) => string>> = {
  text: textReport,
  json: jsonReport,
  sarif: sarifReport,
  github: githubReport,
  junit: junitReport,
};
