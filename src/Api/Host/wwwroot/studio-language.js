// Elsa's format has one name for each thing, and ours is Vietnamese. On an English page, this gives Studio the English names that
// stand beside them. It puts both back before Studio saves.

/**
 * @typedef {{ id: string, label: { en: string } }} Named
 * @typedef {{ displayName: string, description: string }} Described
 * @typedef {{ label: { en: string }, help: { en: string }, options: Named[] }} Editor
 * @typedef {{ selectList: { items: { text: string, value: string }[] } }} Dropdown
 * @typedef {Described & { uiSpecifications: { procedures?: Editor, dropdown?: Dropdown } }} Input
 * @typedef {{ procedures?: { en: Described, outcomes: Named[], ports: Named[] } }} OurProperties
 * @typedef {{ name: string, displayName: string }} Port
 * @typedef {{ category: string, inputs: Input[], ports: Port[], customProperties: OurProperties }} Kind
 * @typedef {Record<string, unknown>} Texts
 * @typedef {{ activities?: { metadata?: Texts, en?: Texts }[] }} Flowchart
 * @typedef {Texts & { root?: Flowchart, customProperties?: { procedure?: Texts & { en?: Texts } } }} Definition
 */

const definitionsPath = '/elsa/api/workflow-definitions';
const kindsPath = '/elsa/api/descriptors/activities';
const isEnglish = document.documentElement.lang === 'en';
const send = window.fetch.bind(window);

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
 * Each text of a definition that may have an English form. Studio keeps unknown properties in `notes`, also in a copy of a step.
 * @param {Definition} definition
 */
function* textsOf(definition) {
  const procedure = definition.customProperties?.procedure;
  for (const key of ['name', 'description']) {
    if (procedure?.en) yield { key, shown: definition, english: procedure.en, notes: procedure };
  }
  for (const { metadata, en } of definition.root?.activities ?? []) {
    if (metadata && en) yield { key: 'displayText', shown: metadata, english: en, notes: metadata };
  }
}

/** @param {Definition} definition */
function translateDefinition(definition) {
  for (const { key, shown, english, notes } of textsOf(definition)) {
    if (!shown[key] || !english[key]) continue;
    notes[`${key}InVietnamese`] = shown[key];
    shown[key] = english[key];
  }
}

/** @param {Definition} definition */
function restoreDefinition(definition) {
  for (const { key, shown, english, notes } of textsOf(definition)) {
    const vietnamese = notes[`${key}InVietnamese`];
    if (!vietnamese) continue;
    english[key] = shown[key] ?? '';
    shown[key] = vietnamese;
    notes[`${key}InVietnamese`] = undefined;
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
async function translated(answer, path) {
  const isJson = answer.headers.get('Content-Type')?.includes('json');
  const isExport = answer.headers.has('Content-Disposition');
  if (!answer.ok || !isJson || isExport) return answer;

  const body = await answer.json();
  if (path === kindsPath) body.items.forEach(translateKind);
  else if (path === definitionsPath && body.items) body.items.forEach(translateRow);
  else translateDefinition(body.workflowDefinition ?? body);
  return Response.json(body);
}

window.fetch = async (input, init) => {
  const path = new URL(input instanceof Request ? input.url : input, document.baseURI).pathname;
  if (path !== kindsPath && !path.startsWith(definitionsPath)) return send(input, init);

  const request = new Request(input, init);
  const isSaving = request.method === 'POST' && path === definitionsPath;
  const answer = await send(isSaving ? await restored(request) : request);
  return isEnglish ? translated(answer, path) : answer;
};
