// Gives Studio a workflow in the form that its editors can show, and changes it back before Studio saves.
// A step's "Name" is its Vietnamese name. On an English page, "Display text" and all other labels are the English ones.

/**
 * @typedef {{ id: string, label: { en: string } }} Named
 * @typedef {{ displayName: string, description: string }} Described
 * @typedef {{ label: { en: string }, help: { en: string }, options: Named[] }} Editor
 * @typedef {{ selectList: { items: { text: string, value: string }[] } }} Dropdown
 * @typedef {Described & { name: string, uiSpecifications: { procedures?: Editor, dropdown?: Dropdown } }} Input
 * @typedef {{ procedures?: { en: Described, outcomes: Named[], ports: Named[] } }} OurProperties
 * @typedef {{ name: string, displayName: string }} Port
 * @typedef {{ typeName: string, category: string, inputs: Input[], ports: Port[] }} Descriptor
 * @typedef {Descriptor & { customProperties: OurProperties, constructionProperties: Texts }} Kind
 * @typedef {Record<string, unknown>} Texts
 * @typedef {{ type: string, value: unknown }} Expression
 * @typedef {{ condition?: { expression?: Expression }, cases?: { condition?: Expression }[] }} Conditions
 * @typedef {{ id?: string, name?: string, displayText?: string }} StoredNames
 * @typedef {{ displayText?: string, designer?: { size?: unknown } }} Metadata
 * @typedef {{ id: string, type: string, name?: string, metadata?: Metadata, en?: { displayText?: string } }} Activity
 * @typedef {Texts & Activity & Conditions & { storedNames?: StoredNames }} Step
 * @typedef {{ activities?: Step[] }} Flowchart
 * @typedef {Texts & { root?: Flowchart, customProperties?: { procedure?: Texts & { en?: Texts } } }} Definition
 */

const definitionsPath = '/elsa/api/workflow-definitions';
const kindsPath = '/elsa/api/descriptors/activities';
const isEnglish = document.documentElement.lang === 'en';
const send = window.fetch.bind(window);

/** @type {Step[]} The steps that Studio has read last. It asks for the kinds after that. */
let openSteps = [];

/**
 * Studio's own text for a value.
 * @param {unknown} value
 */
const asText = (value) => (typeof value === 'string' ? value : JSON.stringify(value, null, 2));

/** @param {Input} input */
function translateInput(input) {
  const { procedures: editor, dropdown } = input.uiSpecifications;
  if (!editor) return;
  input.displayName = editor.label.en;
  input.description = editor.help.en;
  if (dropdown) dropdown.selectList.items = editor.options.map(({ id, label }) => ({ text: label.en, value: id }));
}

/** @param {Kind} kind */
function translateKind(kind) {
  kind.category = kind.category === 'Luồng' ? 'Flow' : 'Procedure';
  const ours = kind.customProperties.procedures;
  if (!ours) return;
  Object.assign(kind, ours.en);
  kind.inputs.forEach(translateInput);
  const exits = [...ours.outcomes, ...ours.ports];
  for (const port of kind.ports) port.displayName = exits.find((exit) => exit.id === port.name)?.label.en ?? port.name;
}

/**
 * Some choices also take a list or an object. Studio shows an empty field unless the value is among the options.
 * @param {Kind} kind
 */
function offerUnlistedValues(kind) {
  for (const { name, uiSpecifications } of kind.inputs) {
    const property = name.charAt(0).toLowerCase() + name.slice(1);
    const values = openSteps.filter((step) => step.type === kind.typeName).map((step) => step[property]);
    const unlisted = values.filter((value) => value instanceof Object && !('expression' in value));
    for (const value of new Set(unlisted.map(asText)))
      uiSpecifications.dropdown?.selectList.items.push({ text: value, value });
  }
}

/** @param {Kind} kind */
function showKind(kind) {
  if (isEnglish) translateKind(kind);
  offerUnlistedValues(kind);
  kind.constructionProperties['StoredNames'] = {};
}

/**
 * The host parses these texts again. Studio's large JSON editor shows only a literal.
 * @param {Step} step
 */
function showConditions({ condition, cases }) {
  if (condition?.expression) condition.expression = { type: 'Literal', value: asText(condition.expression.value) };
  for (const branch of Array.isArray(cases) ? cases : []) {
    if (branch.condition?.value instanceof Object) branch.condition.value = JSON.stringify(branch.condition.value);
  }
}

/**
 * Studio keeps unknown properties of a step, also in a copy. Its card shows the name if there is no display text.
 * @param {Step} step
 */
function showNames(step) {
  const metadata = (step.metadata ??= {});
  step.storedNames = { id: step.id, name: step.name, displayText: metadata.displayText };
  step.name = metadata.displayText || step.name;
  metadata.displayText = isEnglish ? step.en?.displayText : undefined;
}

/** @param {Step} step */
function restoreNames(step) {
  const stored = step.storedNames;
  if (!stored) return;
  delete step.storedNames;
  const metadata = (step.metadata ??= {});
  const displayText = metadata.displayText || undefined;
  // Studio names a new or pasted step like "Task2"
  const isGenerated = step.name?.match(/^(\D+)\d+$/)?.[1] === step.type.split('.').at(-1);
  const name = (isGenerated ? undefined : step.name) || stored.displayText;
  const vietnamese = isEnglish ? name || displayText : displayText || name;

  if (isEnglish && displayText !== step.en?.displayText) step.en = { ...step.en, displayText };
  const isRenamed = vietnamese !== (stored.displayText || stored.name);
  metadata.displayText = isRenamed ? vietnamese : stored.displayText;
  if (stored.id === step.id) step.name = stored.name;
}

/** @param {Definition} definition */
function showDefinition(definition) {
  const steps = definition.root?.activities;
  if (!Array.isArray(steps)) return;
  openSteps = steps;
  for (const step of steps) {
    showNames(step);
    showConditions(step);
    // studio.css gives every card the size for which the positions leave room
    delete step.metadata?.designer?.size;
  }
  const procedure = definition.customProperties?.procedure;
  for (const key of ['name', 'description']) {
    if (!isEnglish || !definition[key] || !procedure?.en?.[key]) continue;
    procedure[`${key}InVietnamese`] = definition[key];
    definition[key] = procedure.en[key];
  }
}

/** @param {Definition} definition */
function restoreDefinition(definition) {
  definition.root?.activities?.forEach(restoreNames);
  const procedure = definition.customProperties?.procedure;
  for (const key of ['name', 'description']) {
    const vietnamese = procedure?.[`${key}InVietnamese`];
    if (!vietnamese || !procedure.en) continue;
    procedure.en[key] = definition[key] ?? '';
    definition[key] = vietnamese;
    procedure[`${key}InVietnamese`] = undefined;
  }
}

/** @param {{ name: string, description: string, nameEn?: string, descriptionEn?: string }} row */
function translateRow(row) {
  row.name = row.nameEn || row.name;
  row.description = row.descriptionEn || row.description;
}

/** @param {Request} request */
async function restored(request) {
  const body = await request.clone().json();
  restoreDefinition(body.model);
  return new Request(request, { body: JSON.stringify(body) });
}

/**
 * @param {Response} answer
 * @param {string} path
 */
async function shown(answer, path) {
  const isJson = answer.headers.get('Content-Type')?.includes('json');
  const isExport = answer.headers.has('Content-Disposition');
  if (!answer.ok || !isJson || isExport) return answer;

  const body = await answer.json();
  if (path === kindsPath) body.items.forEach(showKind);
  else if (path !== definitionsPath || !body.items) showDefinition(body.workflowDefinition ?? body);
  else if (isEnglish) body.items.forEach(translateRow);
  return Response.json(body);
}

window.fetch = async (input, init) => {
  const path = new URL(input instanceof Request ? input.url : input, document.baseURI).pathname;
  if (path !== kindsPath && !path.startsWith(definitionsPath)) return send(input, init);

  const request = new Request(input, init);
  const isSaving = request.method === 'POST' && path === definitionsPath;
  const answer = await send(isSaving ? await restored(request) : request);
  return shown(answer, path);
};
