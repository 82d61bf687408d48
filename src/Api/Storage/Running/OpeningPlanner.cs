using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.FactLoading;
using Procedures.Api.Storage.History;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Running;

/// <summary>Decides about a new case and collects its rows. Nobody gets two cases of one procedure at once.</summary>
internal sealed class OpeningPlanner(
    EntryRows entryRows,
    ReferenceDataCache referenceData,
    SettingStore settings,
    CaseClock clock
)
{
    private static readonly Answer NothingToDo = new(null, null);

    /// <summary>Returns the result and the rows to write. The rows are null when there is nothing to write.</summary>
    /// <param name="number">takes the next case number of a year</param>
    /// <param name="known">a person in the register who may be the applicant; the user must be asked</param>
    /// <param name="another">the user has said that the applicant is not one of the people with the same name and birthday</param>
    public async Task<(RunResult Result, StepRows? Rows)> PlanAsync(
        Func<Query[], Task> read,
        Func<string, int, Task<int>> number,
        string procedure,
        OpenCase command,
        Idempotency? idempotency,
        OpeningBlock? block = null,
        PersonId? known = null,
        bool another = false
    )
    {
        long version = 0;
        CaseId? other = null;
        var subjectKey = block?.KeyOf(command)
            ?? SubjectKeys.Of(command.Subject, command.Occasion, settings.SubjectKey);
        if (block is not null)
            (version, other) = (block.RegisterVersion, block.OtherThan(subjectKey));
        else
            await read([
                new Query(StepStatements.ReadRegisterVersion.With(), row => version = row.Long(0)),
                new Query(StepStatements.ReadingOpenSubject(procedure, subjectKey), row =>
                    other = other == command.Id ? other : row.Case(0)
                ),
            ]);
        var current = await referenceData.AtAsync(version, read);
        if (current.Definitions.Latest(procedure) is not { } definition)
            return (new RunResult.NotFound(), null);
        // This same command has already opened the case, but its answer was lost.
        if (
            other == command.Id
            || !definition.Start.Single && block is null && await StoredCases.FindAsync(read, command.Id) is not null
        )
            return (await AnsweredAsync(read, command.Id), null);
        // A running case may still open the cases that follow from it. The morning's job and campaigns choose their places beforehand.
        if (command.By.Person is not null && !current.InUse.At(procedure, command.Organisation, clock.Today))
            return (new RunResult.Refused(NotInUse), null);
        another &= command.Subject.Kind == Subject.Applicant;
        var given = subjectKey;
        var occasionKey = (byte[]?)null;
        // A case that is only suggested has no occasion when somebody opens it by hand.
        var isOnePerSubject = definition.Start.Openings.All(opening =>
            (opening.Suggest is not null || opening.Records is not null) && command.Occasion is null
        );
        if (!definition.Start.Single || command.IsPreview && definition.Class.IsNeedToKnow())
            subjectKey = null;
        else if (isOnePerSubject && other is not null && !another && definition.Class.IsNeedToKnow())
            return (new RunResult.Refused(Refusal.SpeakFirst), null);
        else if (isOnePerSubject && other is not null && !another)
            return (
                new RunResult.Refused(
                    command.Subject.Kind switch
                    {
                        Subject.Applicant => MayBeOpen,
                        Subject.Member => AlreadyOpen,
                        _ => AlreadyOpenThere,
                    },
                    other
                ),
                null
            );
        if (known is not null)
            return (new RunResult.Refused(MayBeKnown, Known: known), null);

        var now = block?.Now ?? clock.Now;
        var facts = current.Facts();
        var loader = new FactLoader(read, now)
        {
            Case = command.Id,
            Known = block?.Facts,
            Noted = block?.Plan.Noted,
            Unwritten = block?.Earlier,
            TakeNumber = number,
        };
        // Every opening needs these facts. Loading them first saves the engine a restart for each.
        if (command.Subject is { Kind: Subject.Member, Person: { } member })
            await loader.AddAsync(facts, [new MemberFact(member, now.Day)]);
        await loader.AddAsync(facts, [new CaseNumberFact(definition.Prefix, now.Day.Year)]);
        var foreseen = loader.Asked.Count;
        var at = AskedAt.Opening(definition.VersionId);
        var asker = Asker.Of(command, current.Directory, now.Day);
        block?.Ahead.Give(at, asker, facts, block.Earlier);
        var decision = await Deciding.DecideAsync(
            () => Engine.Decide(null, definition, facts, command, now),
            facts,
            loader
        );
        if (block is not null && loader.Asked.Count > foreseen)
            await block.Ahead.LearnAsync(
                at,
                asker,
                [.. loader.Asked.Skip(foreseen)],
                block.AskersAfter(command, current.Directory, now.Day)
            );
        if (decision is Refused refused)
            return (new RunResult.Refused(refused.Refusal), null);
        var accepted = (Accepted)decision;
        if (accepted.State.Occasion is { } occasion)
        {
            occasionKey =
                command.Occasion?.Key == occasion.Key
                    ? given
                    : SubjectKeys.Of(command.Subject, occasion, settings.SubjectKey);
            // a case that is opened only once per occasion cannot be open twice
            subjectKey = null;
            // a block has already looked up the occasions that it was given
            var there =
                block is null || command.Occasion is null ? await OpenedForAsync(read, procedure, occasionKey)
                : other is { } same ? (same, "")
                : null;
            if (there is { } opened)
                return (
                    opened.Case == command.Id ? await AnsweredAsync(read, command.Id)
                    : definition.Class.IsNeedToKnow() ? new RunResult.Refused(Refusal.SpeakFirst)
                    : new RunResult.Refused(OpenedAlready(accepted.State, opened.Number), opened.Case),
                    null
                );
        }
        var done = new RunResult.Done(accepted.State, accepted.Answer, accepted.State.Version);
        if (command.IsPreview)
            return (done, null);
        block?.Unwritten.Add(accepted);
        return (
            done,
            await entryRows.OfAsync(
                null,
                accepted,
                command,
                definition,
                current,
                loader,
                now,
                "",
                EventChain.Start,
                idempotency,
                subjectKey,
                another,
                occasionKey
            )
        );
    }

    public static Func<string, int, Task<int>> NumbersOf(ITransaction session) =>
        (prefix, year) => session.TakeNumbersAsync(prefix, year, 1);

    private static async Task<RunResult> AnsweredAsync(Func<Query[], Task> read, CaseId opened) =>
        new RunResult.Done((await StoredCases.FindAsync(read, opened))!, NothingToDo, 1) { Wrote = false };

    /// <summary>The case that was opened for the same subject, period and values before, open or closed.</summary>
    private static async Task<(CaseId Case, string Number)?> OpenedForAsync(
        Func<Query[], Task> read,
        string procedure,
        byte[] key
    )
    {
        (CaseId, string)? found = null;
        await read([
            new Query(StepStatements.ReadOpening.With(procedure, key), row =>
                found = (row.Case(0), row.TextOrNull(1) ?? "")
            ),
        ]);
        return found;
    }

    private static Refusal OpenedAlready(CaseState @case, string number) =>
        @case.Occasion?.Period is not { } period
            ? @case.Subject.Kind == Subject.Member
                ? AlreadyOpen
                : AlreadyOpenThere
            : new(
                AlreadyOpen.Code,
                $"Kỳ {period.Name.Vi} của {@case.Subject.Name} đã có hồ sơ {number}.",
                $"{@case.Subject.Name} has the case {number} for {period.Name.En} already."
            );

    public static readonly Refusal AlreadyOpen = new(
        "already-open",
        "Người này đang có một hồ sơ theo cùng quy trình chưa kết thúc. Đề nghị xử lý tiếp hồ sơ đó.",
        "This person already has an open case of this procedure. Go on with that one."
    );

    public static readonly Refusal AlreadyOpenThere = new(
        AlreadyOpen.Code,
        "Tổ chức này đang có một hồ sơ theo cùng quy trình chưa kết thúc. Đề nghị xử lý tiếp hồ sơ đó.",
        "This organisation already has an open case of this procedure. Go on with that one."
    );

    private static readonly Refusal NotInUse = new(
        "not-in-use",
        "Đơn vị này chưa áp dụng quy trình này trên hệ thống.",
        "This procedure is not in use in this unit."
    );

    private static readonly Refusal MayBeOpen = new(
        AlreadyOpen.Code,
        "Người cùng họ tên, ngày sinh đang có hồ sơ theo quy trình này. Đây có phải là cùng một người không?",
        "Somebody of the same name and birthday has an open case of this procedure. Is it the same person?"
    );

    private static readonly Refusal MayBeKnown = new(
        "known-person",
        "Ở chi bộ khác có người cùng họ tên, ngày sinh. Đây có phải là cùng một người không?",
        "Somebody of the same name and birthday is in another cell. Is it the same person?"
    );
}
