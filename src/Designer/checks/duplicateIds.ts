import type { JsonObject } from '../model/json';
import { objectsOf, stringOf, stringsOf } from '../model/json';
import { check, error } from './check';
import { inputOf } from './graph';

/** Finds an id that is used twice: in outcomes, fields, dossier lines, spans, interrupts, cases of a switch or branches of a fork. */
export const duplicateIds = check('duplicate-ids', ({ steps, procedure }) => {
  const duplicates = (node: string | null, path: string, ids: readonly string[]) =>
    ids.flatMap((id, index) =>
      ids.indexOf(id) === index && ids.lastIndexOf(id) !== index
        ? [error(node, `${path}[${index}]`, `Mã “${id}” dùng hai lần.`, `The id “${id}” is used twice.`)]
        : [],
    );
  const idsOf = (items: readonly JsonObject[], key = 'id') => items.map((item) => stringOf(item[key]));
  const fields = (node: string, path: string, all: readonly JsonObject[]): ReturnType<typeof duplicates> => [
    ...duplicates(node, path, idsOf(all)),
    ...all.flatMap((field, index) => fields(node, `${path}[${index}].fields`, objectsOf(field['fields']))),
  ];
  const interrupts = idsOf(objectsOf(procedure['interrupts']));
  return [
    ...duplicates(null, 'dossier', idsOf(objectsOf(procedure['dossier']), 'code')),
    ...duplicates(null, 'spans', idsOf(objectsOf(procedure['spans']))),
    // Several interrupts of one command may share an id. The engine takes the first that fits, and they share their paths.
    ...[...new Set(interrupts)]
      .filter((id) => steps.has(id))
      .map((id) =>
        error(
          null,
          `interrupts[${interrupts.indexOf(id)}]`,
          `Mã “${id}” dùng hai lần.`,
          `The id “${id}” is used twice.`,
        ),
      ),
    ...[...steps.values()].flatMap((step) => [
      ...(step.isHuman
        ? [
            ...duplicates(step.id, 'outcomes', idsOf(objectsOf(inputOf(step, 'outcomes')))),
            ...duplicates(step.id, 'checks', idsOf(objectsOf(inputOf(step, 'checks')))),
            ...fields(step.id, 'fields', step.fields),
          ]
        : []),
      ...(step.activity.type === 'Elsa.FlowSwitch'
        ? duplicates(step.id, 'cases', idsOf(objectsOf(inputOf(step, 'cases')), 'label'))
        : []),
      ...(step.activity.type === 'Elsa.FlowFork'
        ? duplicates(step.id, 'branches', stringsOf(inputOf(step, 'branches')))
        : []),
    ]),
  ];
});
