import { useCallback, useEffect, useState } from 'react';
import type { Draft } from '../api/definitions';
import { openDraft } from '../api/definitions';
import { Icon } from '../icons/Icon';
import type { Difference } from '../model/compare';
import { differences } from '../model/compare';
import { sharing } from '../model/json';
import type { Question } from '../model/merge';
import { merged } from '../model/merge';
import type { Seen, Side } from '../model/mergeLines';
import type { Workflow } from '../model/workflow';
import { describeConflict } from '../words/questions';
import { moment, t, words } from '../words/say';
import type { Autosave, Kept } from './autosave';
import { useSession, useSessionState, useSurroundings } from './context';
import { Dialog } from './Dialog';
import { workflowOf } from './session';
import { Failed } from './states';

interface Asking {
  readonly draft: Draft;
  readonly seen: Seen | undefined;
  readonly mine: Workflow;
  readonly questions: readonly Question[];
}

/**
 * Merges two drafts: after somebody else has saved, or when this browser has kept edits of an older draft. If only one side changed
 * something, the user is just notified. If both changed the same thing, the user sees both and chooses.
 */
export function Drafts({
  id,
  saving,
  kept,
  done,
}: {
  readonly id: string;
  readonly saving: Autosave;
  readonly kept: Kept | undefined;
  readonly done: () => void;
}) {
  const session = useSession();
  const { kinds } = useSurroundings();
  const stale = useSessionState((state) => state.save.kind === 'stale');
  const [asking, setAsking] = useState<Asking>();
  const [news, setNews] = useState<readonly Difference[]>([]);
  const [fault, setFault] = useState<unknown>();
  const [turn, setTurn] = useState(0);
  const needed = stale || kept !== undefined;

  const join = useCallback(
    ({ draft, seen, mine, questions }: Asking, answer: (question: Question) => Side) => {
      const theirs = draft.workflow;
      saving.rebase(draft.revision, theirs);
      const { workflow: chosen, renamed } = merged(seen, mine, theirs, answer);
      // undo brings back the values that the user did not choose
      const after = questions.length === 0 ? [chosen] : [merged(seen, mine, theirs, () => 'theirs').workflow, chosen];
      if (kept === undefined)
        session.join(
          (each) => merged(seen, each, theirs).workflow,
          after,
          t('Đã gộp thay đổi của người khác', 'The changes of the other are joined'),
          renamed,
        );
      else
        for (const each of after)
          session.replace(
            each,
            t('Đã lấy lại các thay đổi chưa gửi của lần trước', 'Changes of the last time that were not sent are back'),
          );
      setNews(seen === undefined ? [] : differences(seen.stored, theirs, kinds));
      setAsking(undefined);
      void saving.flush();
      done();
    },
    [done, kept, kinds, saving, session],
  );

  useEffect(() => {
    if (!needed) return;
    let gone = false;
    openDraft(id).then(
      (opened) => {
        if (gone) return;
        const [seen, mine] =
          kept === undefined ? [saving.seen(), workflowOf(session.state())] : [kept.seen, kept.workflow];
        // each step of undo is merged with this draft, so its unchanged parts must be the same objects
        const draft = { ...opened, workflow: sharing(seen?.stored, opened.workflow) as Workflow };
        const next = { draft, seen, mine, questions: merged(seen, mine, draft.workflow).questions };
        if (next.questions.length === 0) join(next, () => 'mine');
        else setAsking(next);
      },
      (reason: unknown) => {
        if (!gone) setFault(reason);
      },
    );
    return () => {
      gone = true;
    };
  }, [id, join, kept, needed, saving, session, turn]);

  if (needed && fault !== undefined)
    return (
      <Dialog title={titleOf(kept)} close={undefined} wide>
        <Failed
          fault={fault}
          again={() => {
            setFault(undefined);
            setTurn(turn + 1);
          }}
        />
      </Dialog>
    );
  if (needed && asking !== undefined)
    return <Choose asking={asking} kept={kept} chosen={(answer) => join(asking, answer)} />;
  if (news.length === 0) return null;
  return (
    <div className="banner soon" role="status">
      <Icon name="users" />
      <span>
        {t(
          'Có người vừa lưu quy trình này; thay đổi của người đó đã gộp vào đây: ',
          'Somebody else has saved this procedure; the changes are joined with yours: ',
        )}
        {news
          .slice(0, 3)
          .map((each) => words(each.text))
          .join('; ')}
        {news.length > 3 && t(` và ${news.length - 3} thay đổi khác`, ` and ${news.length - 3} more`)}.
      </span>
      <button type="button" className="button small" onClick={() => setNews([])}>
        {t('Đã xem', 'Seen')}
      </button>
    </div>
  );
}

const titleOf = (kept: Kept | undefined): string =>
  kept === undefined
    ? t('Có người đã lưu bản nháp khác', 'Somebody has saved another draft')
    : t('Máy này còn giữ thay đổi chưa gửi', 'This machine keeps changes that were not sent');

/** The places that both changed, side by side. */
function Choose({
  asking: { draft, mine, questions },
  kept,
  chosen,
}: {
  readonly asking: Asking;
  readonly kept: Kept | undefined;
  readonly chosen: (answer: (question: Question) => Side) => void;
}) {
  const surroundings = useSurroundings();
  const [theirs, setTheirs] = useState<ReadonlySet<string>>(new Set());
  const choose = (key: string, side: Side) =>
    setTheirs(side === 'theirs' ? new Set([...theirs, key]) : new Set([...theirs].filter((each) => each !== key)));
  return (
    <Dialog title={titleOf(kept)} close={undefined} wide>
      <p>
        {kept === undefined
          ? ''
          : t(
              `Thay đổi lúc ${moment(kept.at)} chưa gửi được, và từ đó bản trên máy chủ đã khác. `,
              `Changes of ${moment(kept.at)} could not be sent, and the draft has changed since. `,
            )}
        {t(
          `Thay đổi ở những chỗ khác nhau đã được gộp. Còn ${questions.length} chỗ cả hai cùng sửa: chọn một bên. Bên không chọn lấy lại được bằng Hoàn tác.`,
          `Changes in different places are joined. ${questions.length} were changed by both: choose one side. The other can be had back with undo.`,
        )}
      </p>
      <div className="sides">
        {questions.map((question) => {
          const { what, ...said } = describeConflict(question, { ...surroundings, mine, theirs: draft.workflow });
          return (
            <fieldset key={question.key}>
              <legend>{what}</legend>
              {(['mine', 'theirs'] as const).map((side) => (
                <label key={side} className="one-side">
                  <input
                    type="radio"
                    name={question.key}
                    checked={theirs.has(question.key) === (side === 'theirs')}
                    onChange={() => choose(question.key, side)}
                  />
                  <span>
                    <small>{side === 'mine' ? t('Của đồng chí', 'Yours') : t('Trên máy chủ', 'On the server')}</small>
                    {said[side]}
                  </span>
                </label>
              ))}
            </fieldset>
          );
        })}
      </div>
      <div className="acts">
        <button
          type="button"
          className="button main"
          onClick={() => chosen(({ key }) => (theirs.has(key) ? 'theirs' : 'mine'))}
        >
          {t('Dùng như đã chọn', 'Use what is chosen')}
        </button>
        <button type="button" className="button" onClick={() => chosen(() => 'theirs')}>
          {t('Lấy bản trên máy chủ', 'Take the one on the server')}
        </button>
      </div>
    </Dialog>
  );
}
