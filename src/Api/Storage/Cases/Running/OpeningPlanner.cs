using Procedures.Api.Storage.Cases.FactLoading;
using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.Running;

/// <summary>Decides about a new case and collects its rows. It refuses a second case where the procedure allows only one.</summary>
internal sealed class OpeningPlanner(
    EntryRows entryRows,
    ReferenceDataCache referenceData,
    SettingStore settings,
    CaseClock clock
)
{
    private static readonly Answer NothingToDo = new(null, null);

    /// <summary>Returns the result and the rows to write. The rows are null when there is nothing to write.</summary>
    /// <param name="takeNumber">takes the next case number of a year</param>
    /// <param name="possibleMatch">a person in the register who may be the applicant; the user must be asked</param>
    /// <param name="isNamesake">the user has said that the applicant is not one of the people with the same name and birthday</param>
    public async Task<(RunResult Result, StepRows? Rows)> PlanAsync(
        Func<Query[], Task> read,
        Func<string, int, Task<int>> takeNumber,
        string procedure,
        OpenCase command,
        Idempotency? idempotency,
        OpeningBlock? block = null,
        PersonId? possibleMatch = null,
        bool isNamesake = false
    )
    {
        var subjectKey = block?.KeyOf(command)
            ?? SubjectKeys.Create(command.Subject, command.Occasion, settings.SubjectKey);
        var (version, openCase) = block is null
            ? await ReadVersionAndOpenCaseAsync(read, procedure, subjectKey, command)
            : (block.RegisterVersion, block.ExistingCaseOf(subjectKey));
        var current = await referenceData.GetAsync(version, read);
        if (current.Definitions.Latest(procedure) is not { } definition)
            return (new RunResult.NotFound(), null);
        // This same command has already opened the case, but its answer was lost.
        if (
            openCase == command.Id
            || !definition.Start.Single && block is null && await StoredCases.FindAsync(read, command.Id) is not null
        )
            return (await RepeatAnswerAsync(read, command.Id), null);
        // A running case may still open the cases that follow from it. The daily job and campaigns choose their units
        // beforehand.
        if (command.By.Person is not null && !current.InUse.IsInUse(procedure, command.Organisation, clock.Today))
            return (new RunResult.Refused(NotInUse), null);
        isNamesake &= command.Subject.Kind == Subject.Applicant;
        var commandKey = subjectKey;
        var occasionKey = (byte[]?)null;

        if (!definition.Start.Single || command.IsPreview && definition.Class.IsNeedToKnow())
            subjectKey = null;
        else if (IsOnePerSubject(definition, command) && openCase is not null && !isNamesake)
            return (RefuseSecondCase(definition, command.Subject, openCase), null);
        if (possibleMatch is not null)
            return (new RunResult.Refused(NamesakeInOtherCell, Known: possibleMatch), null);

        var now = block?.Now ?? clock.Now;
        var loader = new FactLoader(read, now)
        {
            Case = command.Id,
            SharedFacts = block?.Facts,
            PreloadedFacts = block?.Plan.PreloadedFacts,
            Unwritten = block?.PrecedingChanges,
            TakeNumber = takeNumber,
        };
        var decision = await DecideAsync(command, definition, current, loader, block);
        if (decision is Refused refused)
            return (new RunResult.Refused(refused.Refusal), null);
        var accepted = (Accepted)decision;
        if (accepted.State.Occasion is { } occasion)
        {
            occasionKey =
                command.Occasion?.Key == occasion.Key
                    ? commandKey
                    : SubjectKeys.Create(command.Subject, occasion, settings.SubjectKey);
            // a case that is opened only once per occasion cannot be open twice
            subjectKey = null;
            // a block has already looked up the occasions that it was given
            (CaseId Case, string Number)? existing = openCase is { } same ? (same, "") : null;
            if (block is null || command.Occasion is null)
                existing = await FindCaseForOccasionAsync(read, procedure, occasionKey);
            if (existing?.Case == command.Id)
                return (await RepeatAnswerAsync(read, command.Id), null);
            if (existing is not null && definition.Class.IsNeedToKnow())
                return (new RunResult.Refused(Refusal.SpeakFirst), null);
            if (existing is { } opened)
                return (new RunResult.Refused(OpenedAlready(accepted.State, opened.Number), opened.Case), null);
        }
        var period = accepted.State.Occasion?.Period;
        if (
            command.Parent is null
            && await CoveringCampaigns.FindAsync(
                read,
                definition,
                command.Organisation,
                period,
                current.Directory,
                now.Day
            )
                is { } covering
        )
            return (new RunResult.Refused(covering.Refusal, covering.Id), null);
        var done = new RunResult.Done(accepted.State, accepted.Answer, accepted.State.Version);
        if (command.IsPreview)
            return (done, null);
        block?.Unwritten.Add(accepted);
        var rows = await entryRows.BuildCallsAsync(
            before: null,
            accepted,
            command,
            definition,
            current,
            loader,
            unitPath: "",
            EventChain.Start,
            idempotency,
            subjectKey,
            isNamesake,
            occasionKey
        );
        return (done, rows);
    }

    /// <summary>Reads the version of the reference data, and the subject's open case. It prefers the case of this command.</summary>
    private static async Task<(long Version, CaseId? OpenCase)> ReadVersionAndOpenCaseAsync(
        Func<Query[], Task> read,
        string procedure,
        byte[] subjectKey,
        OpenCase command
    )
    {
        long version = 0;
        CaseId? openCase = null;
        await read([
            new Query(StepStatements.ReadRegisterVersion.With(), row => version = row.Long(0)),
            new Query(StepStatements.BuildReadOpenSubjectCall(procedure, subjectKey), row =>
                openCase = openCase == command.Id ? openCase : row.Case(0)
            ),
        ]);
        return (version, openCase);
    }

    // A case that is only suggested has no occasion when somebody opens it by hand.
    private static bool IsOnePerSubject(Definition definition, OpenCase command) =>
        definition.Start.Openings.All(opening =>
            (opening.Suggest is not null || opening.Records is not null) && command.Occasion is null
        );

    private static RunResult.Refused RefuseSecondCase(Definition definition, Subject subject, CaseId? openCase)
    {
        if (definition.Class.IsNeedToKnow())
            return new(Refusal.SpeakFirst);
        var refusal = subject.Kind switch
        {
            Subject.Applicant => NamesakeHasOpenCase,
            Subject.Member => AlreadyOpen,
            _ => AlreadyOpenForOrganisation,
        };
        return new(refusal, openCase);
    }

    private static async Task<Decision> DecideAsync(
        OpenCase command,
        Definition definition,
        ReferenceData current,
        FactLoader loader,
        OpeningBlock? block
    )
    {
        var now = loader.Now;
        var facts = current.Facts();
        // Every opening needs these facts. Loading them first saves the engine a restart for each.
        if (command.Subject is { Kind: Subject.Member, Person: { } member })
            await loader.AddAsync(facts, [new MemberFact(member, now.Day)]);
        await loader.AddAsync(facts, [new CaseNumberFact(definition.Prefix, now.Day.Year)]);
        var preloadedCount = loader.RequestedKeys.Count;
        var point = EvaluationPoint.Opening(definition.VersionId);
        var asker = Asker.From(command, current.Directory, now.Day);
        block?.Prefetcher.AddPrefetched(point, asker, facts, block.PrecedingChanges);
        var decision = await EngineCalls.DecideAsync(
            () => Engine.Decide(null, definition, facts, command, now),
            facts,
            loader
        );
        if (block is not null && loader.RequestedKeys.Count > preloadedCount)
            await block.Prefetcher.LearnAsync(
                point,
                asker,
                [.. loader.RequestedKeys.Skip(preloadedCount)],
                block.AskersAfter(command, current.Directory, now.Day)
            );
        return decision;
    }

    public static Func<string, int, Task<int>> NumberTakerFor(ITransaction transaction) =>
        (prefix, year) => transaction.TakeNumbersAsync(prefix, year, 1);

    private static async Task<RunResult> RepeatAnswerAsync(Func<Query[], Task> read, CaseId opened) =>
        new RunResult.Done((await StoredCases.FindAsync(read, opened))!, NothingToDo, 1) { Wrote = false };

    /// <summary>The case that was opened for the same subject, period and values before, open or closed.</summary>
    private static Task<(CaseId Case, string Number)?> FindCaseForOccasionAsync(
        Func<Query[], Task> read,
        string procedure,
        byte[] key
    ) =>
        read.OneAsync<(CaseId, string)?>(StepStatements.ReadOpening.With(procedure, key), row =>
            (row.Case(0), row.TextOrNull(1) ?? "")
        );

    private static Refusal OpenedAlready(CaseState @case, string number)
    {
        if (@case.Occasion?.Period is not { } period)
            return @case.Subject.Kind == Subject.Member ? AlreadyOpen : AlreadyOpenForOrganisation;
        return new(
            AlreadyOpen.Code,
            $"Kỳ {period.Name.Vi} của {@case.Subject.Name} đã có hồ sơ {number}.",
            $"{@case.Subject.Name} already has case {number} for {period.Name.En}."
        );
    }

    public static readonly Refusal AlreadyOpen = new(
        "already-open",
        "Người này đang có một hồ sơ theo cùng quy trình chưa kết thúc. Đề nghị xử lý tiếp hồ sơ đó.",
        "This person already has an open case for this procedure. Continue with that case."
    );

    public static readonly Refusal AlreadyOpenForOrganisation = new(
        AlreadyOpen.Code,
        "Tổ chức này đang có một hồ sơ theo cùng quy trình chưa kết thúc. Đề nghị xử lý tiếp hồ sơ đó.",
        "This organisation already has an open case for this procedure. Continue with that case."
    );

    private static readonly Refusal NotInUse = new(
        "not-in-use",
        "Đơn vị này chưa áp dụng quy trình này trên hệ thống.",
        "This procedure is not in use in this unit."
    );

    private static readonly Refusal NamesakeHasOpenCase = new(
        AlreadyOpen.Code,
        "Người cùng họ tên, ngày sinh đang có hồ sơ theo quy trình này. Đây có phải là cùng một người không?",
        "Someone with the same name and date of birth has an open case for this procedure. Is this the same person?"
    );

    private static readonly Refusal NamesakeInOtherCell = new(
        "known-person",
        "Ở chi bộ khác có người cùng họ tên, ngày sinh. Đây có phải là cùng một người không?",
        "Someone with the same name and date of birth is in another cell. Is this the same person?"
    );
}
