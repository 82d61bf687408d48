import { useState } from 'react';
import { openDraft } from '../api/definitions';
import { restoreVersion } from '../api/publishing';
import { ErrorLine, errorMessageOf } from '../controls/states';
import { t } from '../words/locale';

/** Offers to migrate cases after publishing. Migration needs a publication, so this restores the version in use as a draft, unless somebody has started a draft meanwhile. */
export function MoveLater({
  id,
  version,
  reload,
}: {
  readonly id: string;
  readonly version: string;
  readonly reload: () => void;
}) {
  const [error, setError] = useState<string>();
  const begin = async (): Promise<void> => {
    if ((await openDraft(id)).workflow.id === version) await restoreVersion(id, version);
    reload();
  };
  return (
    <section className="sheet">
      <p>
        {t(
          'Còn hồ sơ chạy theo bản cũ. Muốn chuyển, đồng chí chọn hồ sơ rồi công bố lại chính bản này.',
          'Some cases still run on an earlier version. To move them, choose them and publish this workflow again.',
        )}
      </p>
      <ErrorLine text={error} />
      <button
        type="button"
        className="button"
        onClick={() => void begin().catch((failure: unknown) => setError(errorMessageOf(failure)))}
      >
        {t('Chọn hồ sơ để chuyển', 'Choose cases to move')}
      </button>
    </section>
  );
}
