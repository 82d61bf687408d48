import { expect, it } from 'vitest';
import { shippedKinds } from '../test/shipped';
import { mapActivity } from './stepMapping';

it('makes a task of a UserTask, with its title and an outcome for each action', () => {
  const input = (type: string, value: string) => ({ expression: { type, value } });
  const actions = input('Object', JSON.stringify([{ key: 'Approve', label: 'Đồng ý' }, 'Từ chối']));
  const activity = { type: 'Elsa.UserTask', title: input('Literal', 'Duyệt đơn'), actions };

  const task = mapActivity(activity, activity.type, ['Approve'], shippedKinds);

  expect(task).toMatchObject({ type: 'Procedures.Task', defaultName: { vi: 'Duyệt đơn' } });
  expect(task.properties['outcomes']).toEqual([
    { id: 'approve', vi: 'Đồng ý' },
    { id: 'tu-choi', vi: 'Từ chối' },
  ]);
});
