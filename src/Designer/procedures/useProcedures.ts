import { useCallback, useEffect, useState } from 'react';
import type { Summary } from '../api/definitions';
import { listDefinitions, listPublished, stepKinds } from '../api/definitions';
import { switches, versions } from '../api/designer';
import { vocabulary } from '../api/vocabulary';
import type { Kinds, Option } from '../model/kinds';
import { t } from '../words/locale';

export interface ListedProcedure extends Summary {
  readonly published: number | undefined;
  readonly running: number | undefined;
  readonly off: boolean;
  /** The procedure was published once, but is no longer in use. */ readonly retired: boolean;
}

/** Loads the procedures. The count of running cases is filled in for each one as it arrives. */
export function useProcedures() {
  const [items, setItems] = useState<readonly ListedProcedure[]>();
  const [kinds, setKinds] = useState<Kinds>(new Map());
  const [topics, setTopics] = useState<readonly Option[]>([]);
  const [failure, setFailure] = useState<unknown>();
  const [attempt, setAttempt] = useState(0);

  useEffect(() => {
    let isCancelled = false;
    Promise.all([listDefinitions(), listPublished(), stepKinds(), switches(), vocabulary()]).then(
      ([all, published, loaded, switchSettings, choices]) => {
        if (isCancelled) return;
        const live = new Map(published.map((procedure) => [procedure.definitionId, procedure.version]));
        const off = new Set(
          switchSettings.filter((setting) => setting.number === null).map((setting) => setting.procedure),
        );
        setKinds(loaded);
        setTopics(choices.topics);
        setItems(
          all.map((procedure) => ({
            ...procedure,
            name: t(procedure.name, procedure.nameEn || procedure.name),
            description: t(procedure.description ?? '', procedure.descriptionEn || (procedure.description ?? '')),
            published: live.get(procedure.definitionId),
            running: undefined,
            off: off.has(procedure.definitionId),
            retired: false,
          })),
        );
        for (const { definitionId } of all) {
          versions(definitionId).then(
            (loaded) => {
              const running = loaded.reduce((sum, version) => sum + version.open, 0);
              const retired =
                loaded.some((version) => version.state === 'retired') &&
                loaded.every((version) => version.state !== 'published');
              if (!isCancelled)
                setItems((before) =>
                  before?.map((procedure) =>
                    procedure.definitionId === definitionId ? { ...procedure, running, retired } : procedure,
                  ),
                );
            },
            () => undefined,
          );
        }
      },
      (reason: unknown) => {
        if (!isCancelled) setFailure(reason);
      },
    );
    return () => {
      isCancelled = true;
    };
  }, [attempt]);
  const reload = useCallback(() => {
    setFailure(undefined);
    setAttempt((before) => before + 1);
  }, []);
  return { items, kinds, topics, failure, reload };
}
