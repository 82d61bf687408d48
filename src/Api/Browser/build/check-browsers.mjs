// Fails if the portal's scripts or compiled styles use something that one of the browsers in package.json lacks,
// or a selector that makes pages slow.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import postcss from 'postcss';
import ts from 'typescript';
import { browsers, oldestBrowsers } from './browsers.mjs';

const load = createRequire(import.meta.url);
/** @type {import('@mdn/browser-compat-data').CompatData} */
const compatibility = load('@mdn/browser-compat-data');
/** @type {(options: { browsers: string[], ignore: string[] }) => import('postcss').Plugin} */
const doiuse = load('doiuse');

/** @type {Record<'scripts' | 'styles', Record<string, string>>} why each of these does no harm */
const allowed = load('./allowed.json');

/** Chrome 80 takes only one simple selector inside :not(). */
const NEW_SELECTOR = /:(is|has|where)\(|:focus-visible|:not\([^)]+[,.:[ >]/;

const COMMON_ELEMENT_AFTER_HAS = /:has\(.*([>~+]|[ >~+](\*|div|span) *(::?[a-z-]+)?)$/;

/** @typedef {import('@mdn/browser-compat-data').Identifier} Feature */

/** @type {(feature: Feature) => boolean} */
function isEverywhere(feature) {
  const support = new Map(Object.entries(feature.__compat?.support ?? {}));
  return oldestBrowsers.every(({ name, version }) => {
    const statements = [support.get(name.replace('ios_saf', 'safari_ios')) ?? []].flat();
    const plain = statements.filter(
      (statement) => !statement.flags && !statement.prefix && !statement.alternative_name,
    );
    return plain.some((statement) => Number(String(statement.version_added).replace('≤', '')) <= version);
  });
}

/** @type {(type: ts.Type) => string[]} the name of a type, and those of the types that it extends */
function namesOf(type) {
  if (type.isUnionOrIntersection()) return type.types.flatMap(namesOf);
  const own = (type.getSymbol()?.name ?? '').replace(/^Readonly|Constructor$/, '');
  return [own, ...(type.getBaseTypes() ?? []).flatMap(namesOf)];
}

/** @type {(name: string) => Feature | undefined} */
const globalNamed = (name) => compatibility.api[name] ?? compatibility.javascript['builtins']?.[name];

/** @type {(name: ts.Identifier, program: ts.Program) => Feature | undefined} */
function featureOf(name, program) {
  const checker = program.getTypeChecker();
  const declaration = checker.getSymbolAtLocation(name)?.declarations?.[0];
  if (!declaration || !program.isSourceFileDefaultLibrary(declaration.getSourceFile())) return undefined;
  const access = name.parent;
  if (!ts.isPropertyAccessExpression(access) || access.name !== name)
    return globalNamed(name.text) ?? globalNamed('Window')?.[name.text];
  const owner = checker.getApparentType(checker.getTypeAtLocation(access.expression).getNonNullableType());
  const owners = [access.expression.getText(), ...namesOf(owner)].map(globalNamed);
  return owners.map((feature) => feature?.[name.text] ?? feature?.[`${name.text}_static`]).find(Boolean);
}

/** @type {(node: ts.Node) => boolean} no compiler rewrites a selector inside a script */
const isNewSelector = (node) =>
  (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node)) && NEW_SELECTOR.test(node.text);

/** @type {(project: string) => string[]} */
function problemsOfScripts(project) {
  const { config } = ts.readConfigFile(project, ts.sys.readFile);
  const { fileNames, options } = ts.parseJsonConfigFileContent(config, ts.sys, dirname(project));
  const program = ts.createProgram(fileNames, options);
  /** @type {string[]} */
  const problems = [];
  /** @type {(node: ts.Node) => void} */
  const visit = (node) => {
    if (ts.isTypeNode(node)) return;
    const feature = ts.isIdentifier(node) && !(node.text in allowed.scripts) ? featureOf(node, program) : undefined;
    if (isNewSelector(node) || (feature?.__compat && !isEverywhere(feature)))
      problems.push(`${node.getSourceFile().fileName}: ${node.getText()}`);
    node.forEachChild(visit);
  };
  for (const file of program.getSourceFiles()) if (!file.isDeclarationFile) visit(file);
  return problems;
}

/** @type {(file: string) => Promise<string[]>} */
async function problemsOfStyles(file) {
  const linter = doiuse({ browsers, ignore: Object.keys(allowed.styles) });
  const result = await postcss([linter]).process(readFileSync(file, 'utf8'), { from: file });
  const missing = result.warnings().filter((warning) => warning.text.includes('not supported by'));
  const problems = missing.map((warning) => warning.text);
  // a browser drops a whole rule for one selector that it does not know
  result.root.walkRules(({ selector, selectors }) => {
    const isOnlyForNewBrowsers = selectors.every((single) => /:has\(|:focus-visible|::details-content/.test(single));
    if (!isOnlyForNewBrowsers && NEW_SELECTOR.test(selector)) problems.push(selector);
  });
  return problems;
}

/**
 * After any change of the page, Chromium styles again every element that a selector names after a `:has()`.
 * @type {(file: string) => string[]}
 */
function slowSelectorsOf(file) {
  /** @type {string[]} */
  const selectors = [];
  postcss.parse(readFileSync(file, 'utf8')).walkRules((rule) => void selectors.push(...rule.selectors));
  const withoutAddedSpecificity = selectors.map((selector) => selector.replaceAll(':not(#\\#)', ' ').trim());
  return withoutAddedSpecificity.filter((selector) => COMMON_ELEMENT_AFTER_HAS.test(selector));
}

const styles = '../Host/wwwroot/portal-app/portal.css';
const slowSelectors = slowSelectorsOf(styles);
if (slowSelectors.length > 0) {
  console.error(['These make every page slow. Name a class after :has():', ...slowSelectors].join('\n'));
  process.exitCode = 1;
}

const problems = new Set([
  ...['tsconfig.json', 'worker/tsconfig.json'].flatMap(problemsOfScripts),
  ...(await problemsOfStyles(styles)),
]);
if (problems.size > 0) {
  console.error(['An older browser lacks these. Avoid them, or explain them in allowed.json:', ...problems].join('\n'));
  process.exitCode = 1;
}
