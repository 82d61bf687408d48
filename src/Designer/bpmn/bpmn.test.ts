import { BpmnModdle } from 'bpmn-moddle';
import { describe, expect, it } from 'vitest';
import { problemsOf } from '../checks/all';
import { withProperty } from '../model/edits';
import type { Workflow } from '../model/workflow';
import { activitiesOf, activityOf, connectionsOf, labelOf, lineId, notesOf } from '../model/workflow';
import type { ImportContext } from '../procedures/importing';
import { readImport } from '../procedures/importing';
import { shippedKinds as kinds, repositoryFile, shipped, shippedIds } from '../test/shipped';
import { catalogue } from '../test/catalogue';
import { fromBpmn } from './fromBpmn';
import { toBpmn } from './toBpmn';
import { Namespaces } from './xml';

const exported = (workflow: Workflow) => toBpmn(workflow, { ...catalogue, kinds });
const read = (xml: string) => fromBpmn(xml, { fileName: 'tệp.bpmn', kinds, now: '2026-01-05T08:00:00Z' });
function imported(xml: string) {
  const made = read(xml);
  if (typeof made === 'string') throw new Error(made);
  return made;
}
const process = (content: string) =>
  `<definitions xmlns="${Namespaces.bpmn}"><process id="p">${content}</process></definitions>`;
const emptyContext: ImportContext = {
  ids: [],
  kinds,
  open: () => Promise.reject(new Error('There is no draft.')),
  vocabulary: () => Promise.resolve(catalogue.vocabulary),
  now: '2026-01-05T08:00:00Z',
};
const room = repositoryFile('tests/Examples/bpmn/room.bpmn');

describe('our own export', () => {
  it.each(shippedIds)('of %s is read and saved by bpmn-moddle, and comes back unchanged', async (id) => {
    const moddle = new BpmnModdle();
    const { rootElement, warnings } = await moddle.fromXML(exported(shipped(id)));
    expect(warnings).toEqual([]);
    const { xml } = await moddle.toXML(rootElement, { format: true });
    // the whole import, as the page runs it: it may also convert steps and choose another id
    const importing = await readImport(new File([xml], `${id}.bpmn`), emptyContext);
    expect(importing).toHaveProperty('workflow', shipped(id));
  });

  it('includes the default return of an approval, and the flows of interrupts', () => {
    const { workflow } = imported(
      process('<task id="a" name="Lập"/><task id="b" name="Duyệt"/><sequenceFlow sourceRef="a" targetRef="b"/>'),
    );
    const approval = withProperty(
      'duyet',
      ['type'],
      'Procedures.Approval',
    )(withProperty('duyet', ['outcomes'], undefined)(workflow));
    expect(exported(approval)).toContain('name="Trả lại" sourceRef="Step_1" targetRef="Step_0"');
    expect(exported(shipped('admission'))).toMatch(/sourceRef="(Step_\d+)_interrupt_0" targetRef="\1"/);
  });

  it('keeps the reminder rows of a step', () => {
    const rows = [{ offset: 2, to: ['committee-secretary@commune'], note: { vi: 'Đôn đốc\n{case.number}' } }];
    const designed = withProperty('cv', ['deadline', 'schedule'], rows)(shipped('admission'));
    expect(activityOf(imported(exported(designed)).workflow, 'cv')).toHaveProperty('deadline.schedule', rows);
  });

  it('keeps any name as text', () => {
    const odd = withProperty(
      'cv',
      ['metadata', 'displayText'],
      '<!DOCTYPE a> & "b" ]]>\n\u000b😀',
    )(shipped('admission'));
    expect(imported(exported(odd)).workflow).toEqual(odd);
  });

  it('takes a name and a step that were added elsewhere', () => {
    const edited = exported(shipped('admission'))
      .replace(/(<bpmn:startEvent id="Step_0" name=")[^"]*/, '$1Mở đầu')
      .replace('sourceRef="Step_0"', 'sourceRef="new"')
      .replace(
        '</bpmn:process>',
        '<bpmn:task id="new" name="Xem trước"/><bpmn:sequenceFlow id="f" sourceRef="Step_0" targetRef="new"/>$&',
      );
    const { workflow } = imported(edited);
    expect(activitiesOf(workflow).map((step) => labelOf(step).vi)).toContain('Mở đầu');
    expect(connectionsOf(workflow).map(lineId)).toEqual(
      expect.arrayContaining(['start:Done>xem-truoc', 'xem-truoc:done>open-dossier']),
    );
  });
});

describe('a file with pools and boundary events, and without layout', () => {
  const { workflow, convertedSteps, remarks } = imported(room);

  it('becomes a workflow that lacks only its assignees', () => {
    expect(workflow.name).toBe('Mượn hội trường');
    expect(new Set(problemsOf(workflow, kinds).map((problem) => problem.check))).toEqual(new Set(['step-without-who']));
  });

  it('turns timers into days, choices into outcomes, and two flows from a task into a fork', () => {
    expect(activityOf(workflow, 'xem-lich')?.['deadline']).toEqual({ lasts: { amount: 3, unit: 'days' } });
    expect(activityOf(workflow, 'mot-tuan')?.['until']).toEqual({ addDays: ['today', 7] });
    const fork = activitiesOf(workflow).find((step) => step.type === 'Elsa.FlowFork')?.id;
    expect(connectionsOf(workflow).map(lineId)).toEqual(
      expect.arrayContaining([
        'xem-lich:overdue>nhac',
        'xem-lich:rut-lai>xong',
        'con-trong:co>giu-cho',
        `giu-cho:done>${fork}`,
        `${fork}:mot-tuan>mot-tuan`,
      ]),
    );
    expect(['da-nhac', 'xong'].map((id) => activityOf(workflow, id)?.type)).toEqual(['Elsa.End', 'Elsa.Finish']);
  });

  it('reports what was taken, approximated and dropped', () => {
    const report = Object.fromEntries(convertedSteps.map((step) => [step.step, step.open?.vi ?? step.how]));
    expect(report).toMatchObject({ du: 'same', 'co-de-nghi': 'nearest' });
    expect(report['xem-lich']).toContain('“Văn thư”');
    expect(report['chuan-bi']).toContain('bên trong không được nhập');
    expect(remarks.map((line) => line.vi).join(' ')).toMatch(/“Đơn vị mượn”.*1 đường gửi tin/);
    expect(
      activitiesOf(workflow)
        .flatMap(notesOf)
        .map((note) => note.text),
    ).toContain('Xem cả lịch tuần sau.');
  });
});

it.each([
  ['a DTD', `<!DOCTYPE definitions [<!ENTITY a "b">]>${process('<task name="&a;"/>')}`, 'DOCTYPE'],
  ['5,000 nodes', process('<task/>'.repeat(5000)), '5.000 bước'],
  ['45,000 flows', process('<sequenceFlow/>'.repeat(45000)), '45.000 đường nối'],
  ['half a file', room.slice(0, 900), 'bị hỏng'],
  ['other XML', '<svg/>', 'không theo chuẩn'],
  ['no steps', process(''), 'không có bước'],
  ['a damaged extension', exported(shipped('card')).replace('<procedures:step>{', '<procedures:step>'), 'bị hỏng'],
])('refuses %s, and says why', (_, xml, cause) => expect(read(xml)).toContain(cause));

it('names each approximation, and never by an id', () => {
  const { convertedSteps, remarks } = imported(
    process(`<task id="id_1" name="Xét"><standardLoopCharacteristics/></task><endEvent id="id_2"/>
      <boundaryEvent id="id_3" name="Hỏi thêm" attachedToRef="id_1" cancelActivity="false"/>
      <boundaryEvent id="id_4" name="Hoàn lại" attachedToRef="id_1"/>
      <sequenceFlow sourceRef="id_3" targetRef="id_2"/></process><process id="id_5">`),
  );
  const report = [
    ...convertedSteps.flatMap((step) => [step.name, step.open?.vi]),
    ...remarks.map((line) => line.vi),
  ].join(' ');
  for (const words of ['“Hỏi thêm” không dừng bước', 'Kết thúc: Hỏi thêm', 'lặp lại: “Xét”', '“Hoàn lại”'])
    expect(report).toContain(words);
  expect(report).not.toContain('id_');
});

it('converts any graph to a valid workflow', () => {
  let seed = 36;
  const random = (below: number) => (seed = (seed * 16807) % 2147483647) % below;
  const tags = 'startEvent endEvent task sendTask subProcess boundaryEvent exclusiveGateway parallelGateway'.split(' ');
  const names = ['', 'Xét', '1', 'done', 'constructor'];
  const name = () => `name="${names[random(names.length)]}"`;
  for (let round = 0; round < 150; round++) {
    const nodes = Array.from(
      { length: 8 },
      () => `<${tags[random(tags.length)]} id="n${random(9)}" ${name()} attachedToRef="n${random(9)}"/>`,
    );
    const flows = Array.from(
      { length: 14 },
      () => `<sequenceFlow ${name()} sourceRef="n${random(9)}" targetRef="n${random(9)}"/>`,
    );
    const { workflow } = imported(process([...nodes, ...flows].join('')));
    const ids = activitiesOf(workflow).map((step) => step.id);
    const lines = connectionsOf(workflow);
    expect(new Set(ids).size).toBe(ids.length);
    expect(ids).toEqual(expect.arrayContaining(lines.flatMap((line) => [line.source.activity, line.target.activity])));
    expect(new Set(lines.map((line) => JSON.stringify(line.source))).size).toBe(lines.length);
  }
});
