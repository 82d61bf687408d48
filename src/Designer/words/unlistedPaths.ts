import type { Vocabulary } from '../api/vocabulary';
import type { JsonObject } from '../model/json';
import { objectsOf, stringOf, stringsOf } from '../model/json';
import type { Option } from '../model/kinds';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, labelOf, procedureOf } from '../model/workflow';
import type { KnownPath } from './paths';
import { stepGroup, unlisted } from './paths';
import { t, localise } from './locale';

/** Paths that few workflows use. The designer shows their names, but does not offer them in lists. */

/** The fields that the kind of a step adds to its form. */
export const builtInPaths = (
  prefix: string,
  step: Activity,
  group: string,
  vocabulary: Vocabulary,
): readonly KnownPath[] =>
  (vocabulary.builtIn?.paths[step.type] ?? []).map((builtIn) =>
    unlisted(prefix + builtIn.path, localise(builtIn.label), group, builtIn.options),
  );

/** A step that names no event date gets a field for it, if it changes the register or prints an undated paper. */
export function stepDayPaths(step: Activity, workflow: Workflow): readonly KnownPath[] {
  const prints = objectsOf(procedureOf(workflow)['papers']).some(
    (paper) => paper['dateField'] === undefined && stringsOf(paper['of']).includes(step.id),
  );
  const hasField = stringOf(step['eventDate']) === '' && (prints || objectsOf(step['effects']).length > 0);
  return hasField ? [unlisted('doneOn', t('Ngày thực hiện', 'Date of this step'), stepGroup)] : [];
}

/** These rows of an election have a `member` column, although the kind lists only the columns that are printed. */
const candidatePaths = (election: Activity): readonly KnownPath[] =>
  ['names', 'ahead', 'counted'].map((rows) =>
    unlisted(`${election.id}.${rows}.member`, t('Đảng viên', 'Member'), localise(labelOf(election))),
  );

/** The milestones of the campaigns that open a procedure. If no campaign opens it yet, those of all campaigns. */
function milestonesOf(procedure: string, vocabulary: Vocabulary): readonly Option[] {
  const all = vocabulary.builtIn?.values['campaignMilestone'] ?? [];
  const specific = all.filter(({ id }) => id.startsWith(`${procedure}.`));
  return (specific.length > 0 ? specific : all).map(({ id, label }) => ({ id: id.slice(id.indexOf('.') + 1), label }));
}

const commonColumns = {
  id: t('Dòng ghi nhận', 'Record'),
  from: t('Từ ngày', 'From'),
  to: t('Đến ngày', 'To'),
  state: t('Tình trạng', 'Status'),
};

const recordPaths = (vocabulary: Vocabulary): readonly KnownPath[] =>
  (vocabulary.records ?? []).flatMap((record) => {
    const specific = record.values.map((value) => [value.name, localise(value.label)] as const);
    return [...specific, ...Object.entries(commonColumns)].map(([id, name]) =>
      unlisted(`records.${record.id}.${id}`, `${localise(record.label)} › ${name}`),
    );
  });

export function relatedName(related: JsonObject, vocabulary: Vocabulary): string {
  const procedure = vocabulary.published?.find(({ id }) => id === related['procedure']);
  return procedure === undefined ? stringOf(related['id']) : localise(procedure.label);
}

function relatedMilestones(related: JsonObject, vocabulary: Vocabulary): readonly KnownPath[] {
  const prefix = `related.${stringOf(related['id'])}`;
  const cases = relatedName(related, vocabulary);
  return milestonesOf(stringOf(related['procedure']), vocabulary).flatMap(({ id, label }) => [
    unlisted(
      `${prefix}.due.${id}`,
      t(`Hạn “${localise(label)}” của các hồ sơ “${cases}”`, `Due date of “${localise(label)}” in “${cases}” cases`),
    ),
    unlisted(
      `${prefix}.without.${id}`,
      t(
        `Số hồ sơ “${cases}” chưa đạt “${localise(label)}”`,
        `“${cases}” cases that have not reached “${localise(label)}”`,
      ),
    ),
  ]);
}

export function unlistedPaths(workflow: Workflow, vocabulary: Vocabulary): readonly KnownPath[] {
  const steps = activitiesOf(workflow);
  const stepNames = steps.map((step): Option => ({ id: step.id, label: labelOf(step) }));
  return [
    unlisted('case.today', t('Hôm nay', 'Today')),
    unlisted('period.id', t('Kỳ', 'Period')),
    unlisted('organisation.id', t('Tổ chức', 'Organisation')),
    unlisted('organisation.committee.member', t('Cấp ủy viên', 'Committee member')),
    unlisted('subject.committees.organisation', t('Tổ chức đảng', 'Organisation')),
    unlisted('subject.heldOffices.name', t('Tên chức vụ', 'Name of the office')),
    unlisted('subject.heldOffices.organisation', t('Tổ chức đảng', 'Organisation')),
    unlisted('subject.heldOffices.role', t('Chức danh', 'Post')),
    unlisted('subject.heldOffices.body', t('Tập thể', 'Body')),
    ...steps.flatMap((step) => builtInPaths(`${step.id}.`, step, localise(labelOf(step)), vocabulary)),
    ...steps.filter((step) => step.type === 'Procedures.Election').flatMap(candidatePaths),
    ...stepNames.map(({ id, label }) =>
      unlisted(
        `from.${id}`,
        t(`Bước chuyển đến “${localise(label)}”`, `Step that sent the case to “${localise(label)}”`),
        '',
        stepNames,
      ),
    ),
    unlisted('row', t('Mục đang xét', 'Current item')),
    ...(vocabulary.records ?? []).map(({ id, label }) => unlisted(`records.${id}`, localise(label))),
    ...recordPaths(vocabulary),
    ...milestonesOf(workflow.definitionId, vocabulary).map(({ id, label }) =>
      unlisted(`campaign.${id}`, t(`Hạn “${localise(label)}” của đợt`, `Campaign due date for “${localise(label)}”`)),
    ),
    ...objectsOf(procedureOf(workflow)['related']).flatMap((related) => relatedMilestones(related, vocabulary)),
  ];
}
