// The constructs also report findings themselves, some under the id of a rule. This reads their severities from the source.
import { readFileSync, readdirSync } from 'fs';
import { join, resolve } from 'path';
import * as ts from 'typescript';
import { declarationOf, sourceOf } from './rule-severities';
import * as sharedIds from '../../src/rules/rule';
import { SEVERITIES, type Severity } from '../../src/rules/rule';

const FOLDERS = ['workload', 'servers', 'dns'].map((folder) => resolve(__dirname, '../../src', folder));
/** The functions that turn their first argument, a rule id, into warnings. */
const MAKES_WARNINGS = /^(warning|configMapWarnings)$/;
const MAKES_ERRORS = /^acceptableError$/;
const MAY_REPORT = /\bruleId\b|[wW]arnings?\(|acceptableError\(/;

/** One place in the source that creates a finding. */
interface Report {
  readonly ids: readonly string[];
  readonly severities: readonly string[];
}

let reports: readonly Report[] | undefined;

/** The severities with which a construct reports this id about its props, the most severe first. */
export function constructSeveritiesOf(id: string): Severity[] {
  reports ??= FOLDERS.flatMap(filesThatMayReport).flatMap((file) => reportsIn(sourceOf(file)));
  const found = reports.filter(({ ids }) => ids.includes(id)).flatMap(({ severities }) => severities);
  return SEVERITIES.filter((severity) => found.includes(severity));
}

function filesThatMayReport(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((file) => join(folder, file))
    .filter((file) => file.endsWith('.ts') && MAY_REPORT.test(readFileSync(file, 'utf8')));
}

function reportsIn(source: ts.SourceFile): Report[] {
  const found: Report[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node) && ts.isIdentifier(node.expression)) {
      const [name, [id]] = [node.expression.text, node.arguments];
      if (MAKES_WARNINGS.test(name)) found.push({ ids: stringsOf(id), severities: ['warning'] });
      if (MAKES_ERRORS.test(name)) found.push({ ids: stringsOf(id), severities: ['error'] });
    } else if (ts.isObjectLiteralExpression(node) && (propertyOf(node, 'field') ?? propertyOf(node, 'severity'))) {
      const severity = propertyOf(node, 'severity');
      // As in `DeclarationProblem`, a problem without a severity is an error.
      found.push({
        ids: stringsOf(propertyOf(node, 'ruleId')),
        severities: severity ? stringsOf(severity) : ['error'],
      });
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

/** The value of a property of an object literal, or of a constant that is spread into it. */
function propertyOf(node: ts.Node, name: string): ts.Node | undefined {
  const object = valueOf(node);
  if (!ts.isObjectLiteralExpression(object)) return undefined;
  const values = object.properties.flatMap((property) => {
    if (ts.isSpreadAssignment(property)) return propertyOf(property.expression, name) ?? [];
    if (property.name.getText() !== name) return [];
    return ts.isPropertyAssignment(property) ? property.initializer : property.name;
  });
  return values.at(-1);
}

/** The strings that an expression can evaluate to, as far as constants show them. */
function stringsOf(node: ts.Node | undefined): string[] {
  if (node === undefined) return [];
  const value = valueOf(node);
  if (ts.isStringLiteral(value)) return [value.text];
  if (ts.isConditionalExpression(value)) return [value.whenTrue, value.whenFalse].flatMap(stringsOf);
  if (ts.isBinaryExpression(value)) return [value.left, value.right].flatMap(stringsOf);
  if (ts.isPropertyAccessExpression(value)) return stringsOf(propertyOf(value.expression, value.name.text));
  const shared = (sharedIds as Record<string, unknown>)[value.getText()];
  return typeof shared === 'string' ? [shared] : [];
}

/** Looks through parentheses, `as const` and the names of constants. */
function valueOf(node: ts.Node): ts.Node {
  if (ts.isParenthesizedExpression(node) || ts.isAsExpression(node)) return valueOf(node.expression);
  if (!ts.isIdentifier(node)) return node;
  const constant = localConstant(node) ?? declarationOf(node.text, node.getSourceFile());
  return constant && ts.isVariableDeclaration(constant) && constant.initializer ? valueOf(constant.initializer) : node;
}

/** The constant of this name in the block that uses it. */
function localConstant(name: ts.Identifier): ts.Node | undefined {
  const statements = ts.findAncestor(name, ts.isBlock)?.statements.filter(ts.isVariableStatement) ?? [];
  const constants = statements.flatMap(({ declarationList }) => [...declarationList.declarations]);
  return constants.find((constant) => constant.end < name.pos && constant.name.getText() === name.text);
}
