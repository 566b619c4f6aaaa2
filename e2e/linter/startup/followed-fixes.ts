// Follows the text of a fix as a user would, so that the tests start exactly what the message says.
import { Sketch } from './cases';

export const ON_ROOT_MISMATCH = { fsGroupChangePolicy: 'OnRootMismatch' };

type Edit = (sketch: Sketch, ...captured: string[]) => Sketch;

const PATH = '(/[\\w./]*\\w)';

/** The phrases of the fixes, in the order in which they are applied. */
const EDITS: ReadonlyArray<readonly [phrase: string, edit: Edit]> = [
  [
    `(?:write mountPath:|mount a PVC at|mount it at|container "server" at) ${PATH}`,
    (sketch, claim) => ({ ...sketch, claim }),
  ],
  ['(?:declare |in place of volume ")empty-(\\d)', (sketch, index) => withClaimForEmptyDir(sketch, Number(index))],
  ['with subPath: (\\w+)', (sketch, subPath) => ({ ...sketch, subPath })],
  ['remove subPath', (sketch) => ({ ...sketch, subPath: undefined })],
  [`(?:set(?: the environment variable)?|pass) (\\S+)(?: to)? ${PATH}`, withSetting],
  [`set (\\S+) to a path in ${PATH}`, (sketch, name, at) => withSetting(sketch, name, `${at}/moved`)],
  ['remove (\\S+), so that', withoutSetting],
  ['fsGroup (?:to|at) (\\d+)', (sketch, group) => withSecurity(sketch, { fsGroup: Number(group) })],
  ['fsGroup to the group of the server', (sketch) => withSecurity(sketch, { fsGroup: 999 })],
  ['fsGroupChangePolicy: OnRootMismatch', (sketch) => withSecurity(sketch, ON_ROOT_MISMATCH)],
  [
    'lost\\+found with rmdir',
    (sketch) => withInit(sketch, `cd ${sketch.claim}; [ ! -d lost+found ] || rmdir lost+found`),
  ],
  ['runs (chown .*) as root', (sketch, command) => ({ ...withInit(sketch, command), initUser: 0 })],
  [`runs (\\[ .* chmod go-rwx ${PATH})`, withInit],
];

/** One sketch for each alternative of a clause. It throws for an alternative that it cannot follow. */
export function followed(sketch: Sketch, clause: string): Sketch[] {
  // Without the template, the pod keeps nothing, which another rule reports.
  const alternatives = clause.split(', or ').filter((each) => !each.startsWith('remove the volume claim template'));
  return alternatives.map((alternative) => {
    let result = sketch;
    for (const [phrase, edit] of EDITS) {
      const match = new RegExp(phrase).exec(alternative);
      if (match) result = edit(result, ...match.slice(1));
    }
    if (result === sketch) throw new Error(`cannot follow "${alternative}"`);
    return result;
  });
}

export function withSetting(sketch: Sketch, name: string, value: string): Sketch {
  const { args = [], env } = withoutSetting(sketch, name);
  return name.startsWith('-')
    ? { ...sketch, args: [...args, name, value] }
    : { ...sketch, env: { ...env, [name]: value } };
}

function withoutSetting(sketch: Sketch, name: string): Sketch {
  const { [name]: _, ...env } = sketch.env ?? {};
  return { ...sketch, env, args: sketch.args?.filter((word, i, words) => word !== name && words[i - 1] !== name) };
}

export function withSecurity(sketch: Sketch, fields: object): Sketch {
  return { ...sketch, pod: { securityContext: { ...sketch.pod?.securityContext, ...fields } } };
}

function withInit(sketch: Sketch, command: string): Sketch {
  return { ...sketch, init: sketch.init ? `${sketch.init}; ${command}` : command };
}

function withClaimForEmptyDir({ emptyDirs = [], ...sketch }: Sketch, index: number): Sketch {
  return { ...sketch, claim: emptyDirs[index], emptyDirs: emptyDirs.filter((_, i) => i !== index) };
}
