import { useContext, useId, useState } from 'react';
import { addPost } from '../api/vocabulary';
import { ReloadVocabularyContext } from '../session/context';
import { ErrorLine, errorMessageOf } from '../controls/states';
import { t } from '../words/locale';
import { useInspector } from './context';

/** Creates a custom post without leaving the step. Any type of organisation may have that post. */
export function NewPost({ added }: { readonly added: (role: string) => void }) {
  const { vocabulary, workflow, locked } = useInspector();
  const reloadVocabulary = useContext(ReloadVocabularyContext);
  const [name, setName] = useState<string>();
  const [error, setError] = useState<string>();
  const [isAdded, setAdded] = useState(false);
  const id = useId();

  const save = async (typed: string): Promise<void> => {
    try {
      const role = await addPost(typed, `Thêm khi vẽ quy trình “${workflow.name}”`, vocabulary);
      await reloadVocabulary();
      added(role);
      setName(undefined);
      setError(undefined);
      setAdded(true);
    } catch (failure) {
      setError(errorMessageOf(failure));
    }
  };

  if (locked) return null;
  if (name === undefined)
    return (
      <p className="hint">
        <button type="button" className="pick small" onClick={() => setName('')}>
          {t('Chức danh mới…', 'New post…')}
        </button>{' '}
        {isAdded && (
          <a href="/administration/posts" target="_blank">
            {t('Giao chức danh này cho một người', 'Give this post to a person')}
          </a>
        )}
      </p>
    );
  return (
    <div className="f">
      <label htmlFor={id}>{t('Tên chức danh mới', 'Name of the new post')}</label>
      <input
        id={id}
        type="text"
        autoFocus
        value={name}
        onChange={(event) => setName(event.target.value)}
        onKeyDown={(event) => {
          if (event.key === 'Enter') void save(name);
        }}
      />
      <ErrorLine text={error} />
      <p>
        <button type="button" className="button small" onClick={() => void save(name)}>
          {t('Tạo chức danh', 'Create the post')}
        </button>{' '}
        <button type="button" className="button small plain" onClick={() => setName(undefined)}>
          {t('Thôi', 'Cancel')}
        </button>
      </p>
    </div>
  );
}
