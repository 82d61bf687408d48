import { useEffect, useState } from 'react';
import type { Post, Unit } from '../api/designer';
import { findUnits, postAssignees } from '../api/designer';
import { whenPointerUp } from '../controls/whenPointerUp';
import { Icon } from '../icons/Icon';
import { placeOf } from '../model/defaults';
import type { Json, JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf } from '../model/json';
import { plural } from '../model/text';
import { activityOf, matterOf } from '../model/workflow';
import { administrator, describeAssignee } from '../words/describe';
import { formatNumber, t } from '../words/locale';
import { substitutionNote } from '../words/substitution';
import { ConditionField } from './ConditionEditor';
import type { Edits } from './context';
import { at, useInspector } from './context';
import type { Control } from './fields';
import { CheckField, SelectField } from './fields';
import { LevelField } from './LevelField';
import { ListEditor } from './ListEditor';
import { NewPost } from './NewPost';
import { PartField } from './PartField';
import { PathField } from './pickers';
import { More } from './Section';

/** Edits posts and places. It shows who holds them today in one unit, which is chosen once for all rows of this list. */
export function AssigneeEditor({ edits, name }: { readonly edits: Edits; readonly name: string }) {
  const { vocabulary } = useInspector();
  const [unit, setUnit] = useState<Unit>();
  const value = objectsOf(edits.value);
  return (
    <ListEditor
      value={value}
      change={(next, undoGroup) => edits.change(next, undoGroup)}
      path={edits.path}
      name={name}
      startsOpen={value.length === 1 && ['who', 'to'].includes(edits.path)}
      summary={(who) => describeAssignee(who, vocabulary)}
      detail={(who) => (who['when'] === undefined ? '' : t('chỉ khi có điều kiện', 'conditional'))}
      initial={() => ({ role: '', of: vocabulary.places[0]?.id ?? 'cell' })}
      addLabel={t('Thêm chức danh', 'Add a post')}
      empty={t(
        'Chưa chọn ai. Thêm chức danh xử lý bước này.',
        'No assignee yet. Add the post responsible for this step.',
      )}
      body={(item, who) => <AssigneeSettings edits={item} who={who} unit={unit} setUnit={setUnit} />}
    />
  );
}

export const AssigneesField = ({ label, edits }: Omit<Control, 'help'>) => (
  <div className="f">
    <span className="label">{label}</span>
    <AssigneeEditor edits={edits} name={label} />
  </div>
);

/** For a step that may run without an assignee. The user must tick a checkbox for that. An empty list is not enough. */
export function OptionalAssigneeEditor({
  edits,
  name,
  unattendedLabel,
}: {
  readonly edits: Edits;
  readonly name: string;
  readonly unattendedLabel: string;
}) {
  const isUnattended = edits.value === undefined;
  return (
    <>
      <CheckField
        label={unattendedLabel}
        edits={{
          value: isUnattended,
          path: `${edits.path}.none`,
          change: (next) => edits.change(next === true ? undefined : []),
        }}
      />
      {!isUnattended && (
        <AssigneeEditor
          edits={{ ...edits, change: (next, undoGroup) => edits.change(next ?? [], undoGroup) }}
          name={name}
        />
      )}
    </>
  );
}

function AssigneeSettings({
  edits,
  who,
  unit,
  setUnit,
}: {
  readonly edits: Edits<JsonObject>;
  readonly who: JsonObject;
  readonly unit: Unit | undefined;
  readonly setUnit: (unit: Unit | undefined) => void;
}) {
  const { vocabulary } = useInspector();
  const person = who['person'] !== undefined;
  const everybody = who['members'] !== undefined;
  const inspector = useInspector();
  const mayNotifyEverybody =
    inspector.step !== undefined && activityOf(inspector.workflow, inspector.step)?.type === 'Procedures.Notice';
  const orElse = objectOf(who['orElse']);
  const fallback: Edits<JsonObject> = {
    value: orElse,
    path: `${edits.path}.orElse`,
    change: (next, undoGroup) => edits.change({ ...who, orElse: next ?? {} }, undoGroup),
  };
  // the place follows the post, until somebody chooses another place
  const changeRole = (role: Json | undefined): void => {
    const follows = who['of'] === placeOf(stringOf(who['role']));
    edits.change({ ...who, role, of: (follows ? placeOf(stringOf(role)) : undefined) ?? who['of'] });
  };
  const members = (mayNotifyEverybody || everybody) && (
    <div className="f">
      <label>
        <input
          type="checkbox"
          checked={everybody}
          onChange={(event) =>
            edits.change(
              event.target.checked
                ? { members: stringOf(who['of']) || 'cell' }
                : { role: '', of: stringOf(who['members']) },
            )
          }
        />{' '}
        {t('Mọi đảng viên của một tổ chức', 'All members of an organisation')}
      </label>
    </div>
  );
  if (everybody)
    return (
      <>
        {members}
        <LevelField edits={at(edits, 'members')} />
        <ConditionField label={t('Chỉ khi', 'Only when')} edits={at(edits, 'when')} />
      </>
    );
  return (
    <>
      {members}
      <div className="f">
        <label>
          <input
            type="checkbox"
            checked={person}
            onChange={(event) =>
              edits.change(
                event.target.checked
                  ? { person: '', orElse: { role: stringOf(who['role']), of: stringOf(who['of']) } }
                  : { role: stringOf(orElse['role']), of: stringOf(orElse['of']) },
              )
            }
          />{' '}
          {t('Là người được nêu trong hồ sơ', 'A person named in the case')}
        </label>
      </div>
      {person ? (
        <>
          <PathField
            label={t('Người ở trường', 'Person field')}
            edits={at(edits, 'person')}
            wants={(type) => type === 'member'}
          />
          <p className="hint">
            {t('Khi người đó không có tài khoản, việc chuyển cho:', 'If they have no account, assign the task to:')}
          </p>
          <SelectField label={t('Chức danh', 'Post')} edits={at(fallback, 'role')} options={vocabulary.roles} />
          <LevelField edits={at(fallback, 'of')} />
        </>
      ) : (
        <>
          <SelectField
            label={t('Chức danh', 'Post')}
            edits={{ ...at(edits, 'role'), change: changeRole }}
            options={who['role'] === administrator.id ? [...vocabulary.roles, administrator] : vocabulary.roles}
          />
          <NewPost added={(role) => edits.change({ ...who, role })} />
          <LevelField edits={at(edits, 'of')} offersPaths />
          {(mayNotifyEverybody || who['every'] === true) && (
            <CheckField
              label={t('Ở mọi nơi như vậy trong tỉnh', 'In every such unit in the province')}
              edits={at(edits, 'every')}
            />
          )}
          {vocabulary.places.some(({ id }) => id === who['of']) && (
            <PostAssignees role={stringOf(who['role'])} place={stringOf(who['of'])} unit={unit} setUnit={setUnit} />
          )}
        </>
      )}
      <More title={t('Thêm cho chức danh này', 'More post settings')} settings={[who['own'], who['part'], who['when']]}>
        <CheckField
          label={t('Kể cả khi hồ sơ về chính người đó', 'Even if the case is about that person')}
          edits={at(edits, 'own')}
        />
        <PartField edits={at(edits, 'part')} empty={t('Mọi phần', 'All parts')} />
        <ConditionField label={t('Chỉ khi', 'Only when')} edits={at(edits, 'when')} />
      </More>
    </>
  );
}

/** Who holds the post today in the chosen unit, and in how many units nobody does. */
export function PostAssignees({
  role,
  place,
  unit,
  setUnit,
}: {
  readonly role: string;
  readonly place: string;
  readonly unit: Unit | undefined;
  readonly setUnit: (unit: Unit | undefined) => void;
}) {
  const matter = matterOf(useInspector().workflow);
  const [post, setPost] = useState<Post | 'failed'>();
  useEffect(() => {
    if (role === '' || place === '') return;
    const request = new AbortController();
    const show = (found: Post | 'failed') =>
      whenPointerUp(() => {
        if (!request.signal.aborted) setPost(found);
      });
    postAssignees(role, place, matter, unit?.id, request.signal).then(show, () => show('failed'));
    return () => request.abort();
  }, [role, place, matter, unit]);
  if (role === '' || place === '' || post === undefined) return null;
  if (post === 'failed')
    return (
      <p className="hint">{t('Chưa xem được ai đang giữ chức danh này.', 'Could not load the people in this post.')}</p>
    );
  const names = post.holders.map(({ name, how }) => {
    const substitution = substitutionNote(how);
    return substitution === undefined ? name : `${name} (${substitution})`;
  });
  return (
    <div className="holders">
      <p>
        <Icon name="users" size={15} /> {t('Hôm nay', 'Today')}
        {post.at === null ? '' : `, ${post.at.name}`}:{' '}
        {names.length > 0 ? (
          <strong>{names.join(', ')}</strong>
        ) : (
          <span className="tag late">
            {post.at === null ? t('không có nơi này', 'no such unit') : t('chưa có ai', 'vacant')}
          </span>
        )}
      </p>
      {post.units > 0 && (
        <p className={post.without > 0 ? 'soon' : 'soft'}>
          {post.without === 0
            ? t(
                `Cả ${formatNumber(post.units)} đơn vị chạy quy trình này đều có người.`,
                `This post is filled in every unit (${formatNumber(post.units)}).`,
              )
            : t(
                `${formatNumber(post.without)} trong ${formatNumber(post.units)} đơn vị chưa có ai giữ chức danh này.`,
                `This post is vacant in ${formatNumber(post.without)} of ${plural(post.units, 'unit')}.`,
              )}
        </p>
      )}
      <UnitFinder unit={unit} shown={post.unit.name} choose={setUnit} />
    </div>
  );
}

export function UnitFinder({
  unit,
  shown,
  choose,
}: {
  readonly unit: Unit | undefined;
  readonly shown: string;
  readonly choose: (unit: Unit | undefined) => void;
}) {
  const [finding, setFinding] = useState(false);
  const [query, setQuery] = useState('');
  const [units, setUnits] = useState<readonly Unit[]>([]);
  useEffect(() => {
    if (!finding) return;
    const request = new AbortController();
    const timer = setTimeout(() => {
      findUnits(query, request.signal).then(
        ({ items }) => setUnits(items),
        () => undefined,
      );
    }, 200);
    return () => {
      clearTimeout(timer);
      request.abort();
    };
  }, [query, finding]);
  if (!finding)
    return (
      <button type="button" className="pick small" onClick={() => setFinding(true)}>
        {t('Xem ở đơn vị khác', 'Choose another unit')}
        {unit === undefined ? '' : ` (${shown})`}
      </button>
    );
  return (
    <div className="unit-finder">
      <input
        type="search"
        value={query}
        autoFocus
        aria-label={t('Tên đơn vị', 'Unit name')}
        placeholder={t('Tên đơn vị', 'Unit name')}
        onChange={(event) => setQuery(event.target.value)}
        onKeyDown={(event) => {
          if (event.key === 'Escape') {
            event.stopPropagation();
            setFinding(false);
          }
        }}
      />
      <ul>
        {units.slice(0, 8).map((match) => (
          <li key={match.id}>
            <button
              type="button"
              onClick={() => {
                choose(match);
                setFinding(false);
              }}
            >
              <span>{match.name}</span>
              <small>{match.path}</small>
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}
