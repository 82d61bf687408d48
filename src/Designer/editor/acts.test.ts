import { expect, it } from 'vitest';
import { pathTreeOf } from '../diagram/paths';
import { emptyWorkflow } from '../model/edits';
import type { Workflow } from '../model/workflow';
import { connectionsOf, lineId } from '../model/workflow';
import { shipped, shippedKinds as kinds } from '../test/shipped';
import { surroundings } from '../test/surroundings';
import { actsOf } from './acts';
import { sessionOf, workflowOf } from './session';

function editing(workflow: Workflow) {
  const session = sessionOf(workflow, { kind: 'waiting' }, () => undefined, { undone: '', redone: '' });
  const tree = () => pathTreeOf(workflowOf(session.state()), kinds);
  return {
    session,
    acts: actsOf(session, { ...surroundings, kinds }),
    lines: () => connectionsOf(workflowOf(session.state())).map(lineId),
    mainPath: () =>
      tree()
        .roots[0]!.map((step) => step.id)
        .join(' '),
    phases: () => tree().phases.map((phase) => phase.id),
  };
}

it('keeps the main path straight when a refusal gets its end first', () => {
  const { acts, mainPath } = editing(emptyWorkflow('thu', 'Thử', 'T'));
  const vote = acts.addStep('Procedures.Vote')!;
  acts.addStep('Elsa.Finish', { step: vote, port: 'not-reached' });
  expect(mainPath()).toBe(`start ${vote}`);
  const task = acts.addStep('Procedures.Task', { step: vote, port: 'reached' });
  expect(mainPath()).toBe(`start ${vote} ${task}`);
  const end = acts.addStep('Elsa.Finish');
  expect(mainPath()).toBe(`start ${vote} ${task} ${end}`);
});

it('moves no card when a decision gets a line that skips a step', () => {
  const { acts, mainPath } = editing(emptyWorkflow('thu', 'Thử', 'T'));
  const [decision, , end] = ['Elsa.FlowDecision', 'Procedures.Task', 'Elsa.Finish'].map((type) => acts.addStep(type));
  const before = mainPath();
  acts.connectTo({ step: decision!, port: 'False' }, end!);
  expect(mainPath()).toBe(before);
});

it('closes the gap of deleted steps that have several outcomes', () => {
  const { session, acts, lines } = editing(shipped('admission'));
  session.choose(['decision-vote', 'decision']);
  acts.removeChosen();
  expect(lines()).toContain('submit-to-body:submit>record-decision');
});

it('moves a step with its side paths, and leaves its phase in place', () => {
  const { acts, lines, mainPath, phases } = editing(shipped('admission'));
  acts.moveStep('dossier-appraisal', { step: 'submit-to-body', port: 'submit' });
  expect(mainPath()).toContain('grassroots-resolution needs-province submit-to-body dossier-appraisal decision-vote');
  expect(lines()).toContain('dossier-appraisal:supplement>supplement');
  expect(phases()).toContain('needs-province');
});

it('pastes steps into the selected line, and one undo takes them out', async () => {
  const { session, acts, mainPath } = editing(shipped('admission'));
  const before = mainPath();
  session.choose(['cv', 'application']);
  await acts.copyChosen();
  session.chooseLine('decision:issued>record-decision');
  acts.pasteClip();
  expect(mainPath()).toContain('decision application-2 cv-2 record-decision');
  session.undo();
  expect(mainPath()).toBe(before);
});
