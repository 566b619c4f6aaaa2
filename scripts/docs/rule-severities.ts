// Works out which severities a rule can have from its source, so that no list has to be kept beside the code.
import { existsSync, readFileSync, readdirSync } from 'fs';
import { dirname, join, resolve } from 'path';
import * as ts from 'typescript';
import { type Rule, SEVERITIES, type Severity, isConstraint } from '../../src/rules/rule';

const FOLDER = resolve(__dirname, '../../src/rules');
/** The description of the API and the runner serve all rules, so their words say nothing about one of them. */
const SHARED = /src\/rules\/(runner|fields)\/|src\/rules\/(rule|constraints\/rows)\.ts$/;

/** What the code of a rule, and the code that it calls, can put into a problem. */
interface Words {
  readonly strings: Set<string>;
  readonly properties: Set<string>;
}

export interface SeverityRange {
  /** The severities with the default settings, the most severe first. */
  readonly severities: readonly Severity[];
  /** Whether an error of the rule can become a warning for lack of proof. */
  readonly mayLackProof: boolean;
  /** Whether a warning of the rule can become an error in a closed world, because an object is missing. */
  readonly mayMissObject: boolean;
}

export function severityRangeOf(rule: Rule): SeverityRange {
  const { strings, properties } = wordsOf(rule);
  const own = SEVERITIES.filter((severity) => severity === rule.severity || strings.has(severity));
  const isAlwaysProven = rule.proof !== undefined || rule.rejected !== undefined || isConstraint(rule);
  const mayLackProof =
    own.includes('error') && (!isAlwaysProven || strings.has('none') || properties.has('isUnproven'));
  const mayMissObject = properties.has('outside');
  const severities = SEVERITIES.filter(
    (severity) => own.includes(severity) || (severity === 'warning' && (mayLackProof || mayMissObject)),
  );
  return { severities, mayLackProof, mayMissObject };
}

function wordsOf({ id }: Rule): Words {
  const declaration = declarationsOfRules().get(id);
  if (declaration === undefined) throw new Error(`no constant in src/rules has id: '${id}'`);
  const words: Words = { strings: new Set(), properties: new Set() };
  const seen = new Set<ts.Node>([declaration]);
  const visit = (node: ts.Node): void => {
    if (ts.isTypeNode(node) || isComparison(node)) return;
    if (ts.isStringLiteral(node)) words.strings.add(node.text);
    if (ts.isPropertyAssignment(node) || ts.isShorthandPropertyAssignment(node)) {
      words.properties.add(node.name.getText());
    }
    const used = ts.isIdentifier(node) ? declarationOf(node.text, node.getSourceFile()) : undefined;
    if (used !== undefined) seen.add(used);
    ts.forEachChild(node, visit);
  };
  // The loop also reaches the declarations that are added while it runs.
  for (const node of seen) visit(node);
  return words;
}

/** A comparison such as `severity === 'error'` reads a severity, and gives none. */
function isComparison(node: ts.Node): boolean {
  return ts.isBinaryExpression(node) && /^[!=]==$/.test(node.operatorToken.getText());
}

/** The function or constant that a name refers to, in its file or in the file of `src/rules` that it is imported from. */
export function declarationOf(name: string, source: ts.SourceFile): ts.Node | undefined {
  const declared = namesIn(source).get(name);
  if (declared === undefined || !ts.isImportDeclaration(declared)) return declared;
  const file = `${join(dirname(source.fileName), (declared.moduleSpecifier as ts.StringLiteral).text)}.ts`;
  const isOfRules = file.startsWith(FOLDER) && !SHARED.test(file.replaceAll('\\', '/')) && existsSync(file);
  return isOfRules ? declarationOf(name, sourceOf(file)) : undefined;
}

const namesIn = remembered((source: ts.SourceFile): ReadonlyMap<string, ts.Node> => {
  const names = new Map<string, ts.Node>();
  for (const statement of source.statements) {
    if (ts.isFunctionDeclaration(statement) && statement.name) names.set(statement.name.text, statement);
    if (ts.isVariableStatement(statement)) {
      for (const constant of statement.declarationList.declarations) names.set(constant.name.getText(), constant);
    }
    const imported = ts.isImportDeclaration(statement) ? statement.importClause?.namedBindings : undefined;
    if (imported && ts.isNamedImports(imported)) {
      for (const { name } of imported.elements) names.set(name.text, statement);
    }
  }
  return names;
});

export const sourceOf = remembered((file: string) =>
  ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true),
);

let knownRules: ReadonlyMap<string, ts.Node> | undefined;

function declarationsOfRules(): ReadonlyMap<string, ts.Node> {
  knownRules ??= new Map(
    readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts'))
      .flatMap((file) => [...namesIn(sourceOf(join(FOLDER, file))).values()])
      .filter(ts.isVariableDeclaration)
      .flatMap((constant) => {
        const [, id] = /\bid: '([\w-]+)'/.exec(constant.getText()) ?? [];
        return id === undefined ? [] : [[id, constant] as const];
      }),
  );
  return knownRules;
}

function remembered<K, V>(compute: (key: K) => V): (key: K) => V {
  const known = new Map<K, V>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key)!;
  };
}
