import { jsonChanges } from './json';
import { markdownChanges } from './markdown';
import type { ChangesReport } from './report';
import { textChanges } from './text';

export const CHANGE_REPORTS: Readonly<Record<string, (report: ChangesReport) => string>> = {
  text: textChanges,
  markdown: markdownChanges,
  json: jsonChanges,
};
