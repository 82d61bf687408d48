import { isObject, listOf, objectOf } from '../model/json';
import { check, error, nameOf } from './check';
import { inputOf } from './graph';

/** A step that nobody handles, or a procedure that nobody may start. */
export const stepWithoutWho = check('step-without-who', ({ steps, procedure }) => {
  const start = objectOf(procedure['start']);
  return [
    ...[...steps.values()]
      .filter(
        (step) =>
          step.isHuman &&
          !(step.kind?.unattended !== undefined && inputOf(step, 'who') === undefined) &&
          listOf(inputOf(step, 'who')).length === 0 &&
          !isObject(inputOf(step, 'who')),
      )
      .map((step) =>
        error(
          step.id,
          'who',
          `Bước “${nameOf(step).vi}” chưa có người xử lý.`,
          `The step “${nameOf(step).en}” has no assignee.`,
        ),
      ),
    ...(listOf(start['who']).length === 0 &&
    !isObject(start['who']) &&
    !isObject(start['daily']) &&
    listOf(start['openings']).length === 0
      ? [error(null, 'start.who', 'Chưa chọn ai được mở hồ sơ.', 'Nobody has permission to open a case.')]
      : []),
  ];
});
