import type { ReactNode } from 'react';
import { useState } from 'react';
import { flushSync } from 'react-dom';
import { Icon } from '../icons/Icon';
import type { Json, JsonObject } from '../model/json';
import { isObject, objectOf, objectsOf, withValueAt } from '../model/json';
import { termNameOf } from '../model/terms';
import { camel } from '../model/text';
import { activitiesOf } from '../model/workflow';
import { formPaths } from '../words/workflowPaths';
import { interruptGroup, unlisted, withPaths } from '../words/paths';
import { t, localise } from '../words/locale';
import { describeTerm } from '../words/sentences';
import { optionsAt } from '../words/values';
import { AddButton } from './buttons';
import { ConditionField } from './ConditionEditor';
import { TextObject } from './fields';
import type { Edits } from './context';
import { InspectorContext, at, useInspector } from './context';
import { revealAndFocus } from './keyboard';
import { Term, TermField } from './TermEditor';
import { TermsField } from './TermsField';

/** The editors inside an interrupt refer to its form as a step refers to its own. Every interrupt also has a reason and a day. */
export function Interrupt({ interrupt, children }: { readonly interrupt: JsonObject; readonly children: ReactNode }) {
  const inspector = useInspector();
  const interruptPaths = [
    ...formPaths('', interrupt['fields'], interruptGroup),
    { path: 'on', label: t('Ngày', 'Date'), group: interruptGroup, type: 'date', options: [] },
    { path: 'reason', label: t('Lý do', 'Reason'), group: interruptGroup, type: 'longText', options: [] },
    ...(interrupt['command'] === 'move' ? [unlisted('organisation', t('Nơi đến', 'Destination'), interruptGroup)] : []),
  ];
  return (
    <InspectorContext
      value={{
        ...inspector,
        fields: objectsOf(interrupt['fields']),
        paths: new Map([...interruptPaths.map((known) => [known.path, known] as const), ...inspector.paths]),
      }}
    >
      {children}
    </InspectorContext>
  );
}

/** Cases that the daily job opens automatically. */
export function Daily({ edits }: { readonly edits: Edits }) {
  const { locked } = useInspector();
  const value = isObject(edits.value) ? edits.value : undefined;
  const daily: Edits<JsonObject> = { value: value ?? {}, path: edits.path, change: edits.change };
  return (
    <>
      <div className="f">
        <label>
          <input
            type="checkbox"
            checked={value !== undefined}
            disabled={locked}
            onChange={(event) =>
              edits.change(
                event.target.checked
                  ? { members: { field: 'subject.state', op: 'is', value: '' }, on: 'today', once: [] }
                  : null,
              )
            }
          />{' '}
          {t('Tự mở hằng ngày cho đảng viên đến hạn', 'Open automatically each day for members who are due')}
        </label>
      </div>
      {value !== undefined && (
        <>
          <ConditionField label={t('Đảng viên nào', 'Which members')} edits={at(daily, 'members')} />
          <TermField label={t('Từ ngày', 'From date')} edits={at(daily, 'on')} allowEmpty={false} />
          <TermsField
            label={t('Một lần cho mỗi', 'Once for each')}
            edits={{
              ...at(daily, 'once'),
              change: (next, undoGroup) => at(daily, 'once').change(next ?? [], undoGroup),
            }}
          />
        </>
      )}
    </>
  );
}

/** Edits the named values. Each is defined once, and other parts of the workflow refer to it by name. */
export function Terms({ procedure }: { readonly procedure: Edits<JsonObject> }) {
  const inspector = useInspector();
  const { locked, vocabulary } = inspector;
  // a named value may read the form of whichever step uses it
  const ofAnyStep = activitiesOf(inspector.workflow)
    .flatMap((step) => formPaths('', step['fields'], ''))
    .filter(({ path }) => !inspector.paths.has(path))
    .map((field) => ({ ...field, isUnlisted: true }));
  const paths = withPaths(inspector.paths, ofAnyStep.toReversed());
  const edits = at(procedure, 'terms');
  const settings = procedure.value ?? {};
  const nameOf = (key: string): string => localise(termNameOf(settings, key));
  const put = (key: string, term: Json | undefined, label: Json | undefined, undoGroup?: string): void =>
    procedure.change(withValueAt(withValueAt(settings, ['terms', key], term), ['termNames', key], label), undoGroup);
  const [name, setName] = useState('');
  const value = objectOf(edits.value);
  const id = camel(name);
  const add = (row: HTMLElement | null) => {
    if (id === '' || id in value) return;
    flushSync(() => {
      put(id, 'today', { vi: name.trim() });
      setName('');
    });
    const control = row?.previousElementSibling?.querySelector('select');
    if (control != null) revealAndFocus(control);
  };
  return (
    <>
      {Object.entries(value).map(([key, term]) => (
        <details key={key} className="term-line" data-path={`terms.${key}`}>
          <summary>
            <Icon name="chevronRight" size={16} />
            <span className="item-words">
              <span>{nameOf(key)}</span>
              <small>{describeTerm(term, { paths, vocabulary })}</small>
            </span>
          </summary>
          <InspectorContext value={{ ...inspector, paths, options: optionsAt(`terms.${key}`, inspector) }}>
            <Term
              label={nameOf(key)}
              edits={{
                value: term,
                path: `terms.${key}`,
                change: (next, undoGroup) => edits.change({ ...value, [key]: next ?? '' }, undoGroup),
              }}
            />
          </InspectorContext>
          <TextObject
            label={t('Tên gọi', 'Name')}
            edits={{
              value: objectOf(settings['termNames'])[key],
              path: `termNames.${key}`,
              change: (label, undoGroup) => put(key, term, label, undoGroup && `${key}.${undoGroup}`),
            }}
          />
          {!locked && (
            <button type="button" className="pick small" onClick={() => put(key, undefined, undefined)}>
              <Icon name="trash" size={14} />
              {t('Bỏ giá trị này', 'Remove this value')}
            </button>
          )}
        </details>
      ))}
      {!locked && (
        <div className="row">
          <input
            type="text"
            aria-label={t('Tên giá trị mới', 'New value name')}
            placeholder={t('Tên giá trị mới', 'New value name')}
            value={name}
            onChange={(event) => setName(event.target.value)}
            onKeyDown={(event) => {
              if (event.key === 'Enter') add(event.currentTarget.parentElement);
            }}
          />
          <AddButton disabled={id === '' || id in value} onClick={(event) => add(event.currentTarget.parentElement)}>
            {t('Thêm', 'Add')}
          </AddButton>
        </div>
      )}
    </>
  );
}
