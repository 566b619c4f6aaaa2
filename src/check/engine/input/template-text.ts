import { CHECK_STDIN } from './input-rules';
import type { Json } from '../../../model/values/json';
import { type InputProblem, markedAsFreeOfInput } from '../../../model/yaml/input-problem';
import { causing } from '../../../text/message';

const ACTION = /\{\{|\{%/;

/** A scalar in quotes. Actions in it are valid YAML, so they are not the reason why a file cannot be read. */
const QUOTED = /(?<=^|[\s[,:])(?:"[^"\n]*"|'[^'\n]*')(?=[ \t]*(?:[,\]}#:]|$))/gm;
const OF_HELM = /\{\{[^{}]*(?:\.Values|\.Release|\.Chart|include ")/;
const APPLICATION_SET = /^kind: *["']?ApplicationSet\b/m;

/** Whether a text that is no valid YAML is a template. An ApplicationSet has actions of its own, which Argo CD fills in. */
export function isTemplate(text: string): boolean {
  return OF_HELM.test(text) || (!APPLICATION_SET.test(text) && ACTION.test(text.replace(QUOTED, '')));
}

/** Reports an unrendered template; undefined if the text has no template action. */
export function templateProblem(text: string): InputProblem | undefined {
  const found = ACTION.exec(text);
  return found === null
    ? undefined
    : markedAsFreeOfInput({
        id: 'yaml-template',
        offset: found.index,
        message: causing('this is a template, not the YAML that is applied', 'its names and values are not known yet'),
        fix: `render it first: helm template RELEASE CHART | ${CHECK_STDIN}`,
      });
}

/** Whether the object's type, name or namespace contains template syntax. In other fields, braces may be real data. */
export function isTemplated(object: Json): boolean {
  const { apiVersion, kind, metadata } = object;
  return [apiVersion, kind, metadata?.name, metadata?.namespace].some(
    (value) => typeof value === 'string' && ACTION.test(value),
  );
}
