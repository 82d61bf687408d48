using System.Runtime.CompilerServices;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Exports;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.Storage.Designing;
using Procedures.Api.Storage.Rules;
using Procedures.Overrides;
using Procedures.Rules;
using Procedures.Running;

namespace Procedures.Api.Application.Rules.Regulations;

/// <summary>The cases whose deadlines or votes have a different result under the new rule values.</summary>
/// <param name="Rules">the values, in words</param>
/// <param name="IsComplete">false if only the newest cases were judged, or only the first findings are listed; the export has all</param>
public sealed record ReassessmentView(
    IReadOnlyList<string> Rules,
    bool IsComplete,
    IReadOnlyList<AffectedCaseView> Findings
);

/// <param name="Kind">late, in-time, not-passed or passed; for a deadline that still runs, overdue or moved</param>
public sealed record AffectedCaseView(
    string Case,
    string Number,
    string Subject,
    string Organisation,
    bool IsFinished,
    string Step,
    string Kind,
    string Words
)
{
    public const string Late = "late",
        InTime = "in-time",
        NotPassed = "not-passed",
        Passed = "passed",
        Overdue = "overdue",
        Moved = "moved";
}

/// <summary>
/// Lists how a changed rule value affects what has already happened. It works from recorded facts, and changes no case.
/// </summary>
[Singleton]
public sealed class Reassessments(
    ReassessmentStore store,
    OverrideUses uses,
    ReferenceDataCache referenceData,
    ViewContexts views
) : IListExport
{
    private const int MaxCasesOnPage = 10_000;
    private const int MaxCasesInPreview = 2_000;
    private const int MaxFindings = 300;

    /// <param name="From">no case that was closed before this day is concerned</param>
    private sealed record Question(ReferenceData Data, ImmutableHashSet<string> Rules, DateOnly From);

    public string Id => "reassessed";
    public Text RowNoun { get; } = new("dòng", "rows");
    public Text Name { get; } = new("danh sách hồ sơ bị ảnh hưởng bởi quy định", "list of cases affected by rules");

    /// <param name="rule">the id of one rule</param>
    /// <param name="regulation">instead of a rule: the id of an uploaded text, for all values that cite it</param>
    public async Task<ReassessmentView?> FindAsync(
        Viewer viewer,
        string? rule,
        string? regulation,
        Language language,
        CancellationToken cancel = default
    ) =>
        await BuildQuestionAsync(rule, regulation, cancel) is { } question
            ? await BuildViewAsync(question, views.Context(viewer, language), MaxCasesOnPage, cancel)
            : null;

    public async ValueTask<ExportTable?> OpenAsync(
        Viewer viewer,
        ListFilter filter,
        Language language,
        CancellationToken cancel
    )
    {
        if (await BuildQuestionAsync(filter["rule"], filter["regulation"], cancel) is not { } question)
            return null;
        var context = views.Context(viewer, language);
        var findings = FindingsAsync(question, await CandidatesAsync(question, viewer, cancel), context, cancel);
        SheetColumn[] columns =
        [
            new(context.Say("Số", "Number"), 16),
            new(context.Say("Hồ sơ", "Case"), 30),
            new(context.Say("Đơn vị", "Organisation"), 36),
            new(context.Say("Tình trạng", "Status"), 14),
            new(context.Say("Việc", "Step"), 30),
            new(context.Say("Theo giá trị mới", "Under the new value"), 70),
        ];
        return new(Owner: null, columns, findings.Select(RowOf));

        SheetValue[] RowOf(AffectedCaseView finding)
        {
            var status = finding.IsFinished ? context.Say("Đã kết thúc", "Finished") : context.Say("Đang chạy", "Open");
            return [finding.Number, finding.Subject, finding.Organisation, status, finding.Step, finding.Words];
        }
    }

    /// <summary>Reassesses the cases under an override that is not stored yet.</summary>
    internal Task<ReassessmentView> PreviewAsync(
        Viewer viewer,
        OverrideEntry entry,
        Language language,
        CancellationToken cancel
    ) =>
        BuildViewAsync(
            new(referenceData.Current.With(entry), [RuleOf(entry)], entry.From),
            views.Context(viewer, language),
            MaxCasesInPreview,
            cancel
        );

    private async Task<Question?> BuildQuestionAsync(string? rule, string? regulation, CancellationToken cancel)
    {
        var data = await referenceData.RefreshAsync(cancel);
        if (rule is not null && regulation is not null)
            QueryValues.Refuse("regulation");
        if (rule is not null)
            return data.Rules.IsKnown(rule) ? new(data, [rule], ReferenceData.UnknownFounding) : null;
        if (data.Regulations.FirstOrDefault(uploaded => uploaded.Id == regulation) is not { } text)
            return null;
        var citing = data.Overrides.Entries.Where(entry =>
            entry.Kind == OverrideKinds.Rule && text.Name.Is(entry.Basis)
        );
        return new(data, [.. citing.Select(RuleOf)], text.Edition.FirstDay);
    }

    private async Task<ReassessmentView> BuildViewAsync(
        Question question,
        ViewContext context,
        int maxCases,
        CancellationToken cancel
    )
    {
        var candidates = await CandidatesAsync(question, context.Viewer, cancel);
        var findings = await FindingsAsync(question, candidates.Take(maxCases), context, cancel)
            .Take(MaxFindings + 1)
            .ToListAsync(cancel);
        var values = question.Rules.Order(StringComparer.Ordinal).Select(ValueOf).OfType<RuleValue>();
        var isComplete = candidates.Count <= maxCases && findings.Count <= MaxFindings;
        return new(
            [.. values.Select(value => context.Say(value.Vi, value.En))],
            isComplete,
            [.. findings.Take(MaxFindings)]
        );

        RuleValue? ValueOf(string rule) =>
            question.Data.Rules.TryAt(rule, context.Today, out var value, question.Data.Province) ? value : null;
    }

    private async Task<IReadOnlyList<CaseId>> CandidatesAsync(
        Question question,
        Viewer viewer,
        CancellationToken cancel
    )
    {
        var procedures = new HashSet<string>();
        foreach (var rule in question.Rules)
            procedures.UnionWith(
                (await uses.ListAsync(OverrideKinds.Find(OverrideKinds.Rule)!, rule, cancel)).Select(use =>
                    use.Definition.Id
                )
            );
        return await store.CandidatesAsync(viewer.ForReads(), [.. procedures], question.From, cancel);
    }

    private async IAsyncEnumerable<AffectedCaseView> FindingsAsync(
        Question question,
        IEnumerable<CaseId> candidates,
        ViewContext context,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var judged = store.JudgeAsync(
            context.Viewer.ForReads(),
            candidates,
            question.Data,
            question.Rules,
            context.Today,
            cancel
        );
        await foreach (var (found, findings) in judged)
        foreach (var finding in findings)
            yield return AffectedCaseViews.Build(found, finding, context);
    }

    private static string RuleOf(OverrideEntry entry) => OverrideKinds.Find(entry.Kind)!.DeadlineRuleOf(entry.Key)!;
}
