import type { Dispatch, SetStateAction } from 'react';
import { useId } from 'react';
import type { CaseGroup, Preview } from '../api/publishing';
import { plural } from '../model/text';
import type { Activity } from '../model/workflow';
import { labelOf } from '../model/workflow';
import { formatNumber, localise, t } from '../words/locale';
import { chosenMoves, groupKey, stayingIn } from './choices';

interface RunningCasesProps {
  readonly preview: Preview;
  readonly steps: readonly Activity[];
  readonly moving: ReadonlySet<string>;
  readonly setMoving: Dispatch<SetStateAction<ReadonlySet<string>>>;
  readonly mapping: Readonly<Record<string, string>>;
  readonly setMapping: Dispatch<SetStateAction<Readonly<Record<string, string>>>>;
}

/** Chooses the groups of running cases that move to the new version, and replacements for removed steps. */
export function RunningCases({ preview, steps, moving, setMoving, mapping, setMapping }: RunningCasesProps) {
  const field = useId();
  const move = chosenMoves(preview.cases, moving, mapping);
  return (
    <section className="sheet" aria-labelledby={`${field}-cases`}>
      <h2 id={`${field}-cases`}>{t('Hồ sơ đang chạy', 'Running cases')}</h2>
      {preview.cases.length === 0 ? (
        <p>{t('Không có hồ sơ nào đang chạy theo bản cũ.', 'No cases are running on an earlier version.')}</p>
      ) : (
        <>
          <p>
            {t(
              `${formatNumber(preview.running)} hồ sơ giữ bản của mình, trừ những nhóm đồng chí chọn chuyển sang bản mới.`,
              `${plural(preview.running, 'case stays on its', 'cases stay on their')} current version, except for the groups you choose to move.`,
            )}
          </p>
          <div className="choice">
            <input
              type="checkbox"
              id={`${field}-all`}
              checked={move.moves.length === preview.cases.length}
              onChange={(event) => setMoving(new Set(event.target.checked ? preview.cases.map(groupKey) : []))}
            />
            <label htmlFor={`${field}-all`}>{t('Chuyển tất cả', 'Move all')}</label>
          </div>
          <table className="cards">
            <thead>
              <tr>
                <th>{t('Chuyển sang bản mới', 'Move')}</th>
                <th>{t('Bản', 'Version')}</th>
                <th>{t('Đang ở bước', 'Current step')}</th>
                <th className="number">{t('Hồ sơ', 'Cases')}</th>
                <th>{t('Nếu chuyển', 'If moved')}</th>
              </tr>
            </thead>
            <tbody>
              {preview.cases.map((group) => (
                <GroupRow
                  key={groupKey(group)}
                  group={group}
                  chosen={moving.has(groupKey(group))}
                  steps={steps.map((step) => ({ id: step.id, label: localise(labelOf(step)) }))}
                  to={mapping[group.step.id ?? ''] ?? ''}
                  choose={(on) =>
                    setMoving((now) => {
                      const next = new Set(now);
                      if (on) next.add(groupKey(group));
                      else next.delete(groupKey(group));
                      return next;
                    })
                  }
                  map={(to) =>
                    setMapping((now) => {
                      const step = group.step.id ?? '';
                      const { [step]: _, ...others } = now;
                      return to === '' ? others : { ...others, [step]: to };
                    })
                  }
                />
              ))}
            </tbody>
          </table>
        </>
      )}
    </section>
  );
}

function GroupRow({
  group,
  chosen,
  steps,
  to,
  choose,
  map,
}: {
  readonly group: CaseGroup;
  readonly chosen: boolean;
  readonly steps: readonly { readonly id: string; readonly label: string }[];
  readonly to: string;
  readonly choose: (on: boolean) => void;
  readonly map: (to: string) => void;
}) {
  const field = useId();
  const name = group.step.name || t('đang chờ một ngày', 'waiting for a date');
  return (
    <tr>
      <td data-label={t('Chuyển sang bản mới', 'Move')}>
        <input
          type="checkbox"
          id={field}
          checked={chosen}
          onChange={(event) => choose(event.target.checked)}
          aria-label={t(
            `Chuyển ${formatNumber(group.count)} hồ sơ ở bước ${name}`,
            `Move ${plural(group.count, 'case')} at ${name}`,
          )}
        />
      </td>
      <td data-label={t('Bản', 'Version')}>{group.versionNumber}</td>
      <td data-label={t('Đang ở bước', 'Current step')}>
        <div>
          {name}
          {group.vanished && (
            <div className="field">
              <label htmlFor={`${field}-to`}>
                {t('Bước này không còn; chuyển đến', 'This step was removed; move to')}
              </label>
              <select id={`${field}-to`} value={to} onChange={(event) => map(event.target.value)}>
                <option value="" />
                {steps.map((step) => (
                  <option key={step.id} value={step.id}>
                    {step.label}
                  </option>
                ))}
              </select>
            </div>
          )}
        </div>
      </td>
      <td data-label={t('Hồ sơ', 'Cases')} className="number">
        {formatNumber(group.count)}
      </td>
      <td data-label={t('Nếu chuyển', 'If moved')}>
        <Consequences group={group} />
      </td>
    </tr>
  );
}

function Consequences({ group }: { readonly group: CaseGroup }) {
  const skipped = Object.entries(group.passed ?? {}).map(([step, count]): [string, number] => [
    t(`Nếu chuyển sẽ bỏ qua bước “${step}”.`, `A move would skip the step “${step}”.`),
    count,
  ]);
  return (
    <div>
      {[...skipped, ...Object.entries(group.obstacles ?? {})].map(([reason, count]) => (
        <p key={reason}>
          <strong>
            {t(
              `${formatNumber(count)} hồ sơ giữ bản cũ.`,
              `${plural(count, 'case keeps', 'cases keep')} the old version.`,
            )}
          </strong>{' '}
          {reason}
        </p>
      ))}
      {group.becomeOverdue > 0 && (
        <strong className="late">
          {t(
            `${formatNumber(group.becomeOverdue)} hồ sơ thành quá hạn`,
            `${formatNumber(group.becomeOverdue)} will become overdue`,
          )}
        </strong>
      )}
      {group.becomeOverdue === 0 &&
        stayingIn(group) < group.count &&
        t('không hồ sơ nào quá hạn thêm', 'none will become overdue')}
    </div>
  );
}
