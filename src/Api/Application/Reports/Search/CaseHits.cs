using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;

namespace Procedures.Api.Application.Reports.Search;

/// <summary>Finds the cases of a search, with the same access check as the list of cases.</summary>
[Singleton]
public sealed class CaseHits(CaseStore cases, CaseQueries queries, InboxStore inbox, ReferenceDataCache referenceData)
{
    /// <summary>Without a prefix, the number is tried with all prefixes.</summary>
    internal string[] NumbersOf(TypedCaseNumber typed)
    {
        string[] prefixes =
        [
            .. referenceData.Current.Definitions.PublishedOrSwitchedOff.Select(procedure => procedure.Prefix),
        ];
        var matching =
            typed.Prefix.Length == 0
                ? prefixes
                : prefixes.Where(prefix => TextFolding.Fold(prefix) == TextFolding.Fold(typed.Prefix));
        return [.. matching.Append(typed.Prefix).Select(prefix => $"{prefix} {typed.Rest}")];
    }

    internal IEnumerable<TypedTitle> TitlesIn(string typed) =>
        TypedTitle.Read(typed, referenceData.Current.Definitions.PublishedOrSwitchedOff);

    /// <summary>First the cases that belong to the period, then those that were opened in it.</summary>
    internal IEnumerable<CaseFilter> RestrictToPeriod(Period? when, CaseFilter[] filters)
    {
        if (when is null)
            return filters;
        string[] procedures =
        [
            .. referenceData.Current.Definitions.PublishedOrSwitchedOff.Select(procedure => procedure.Id),
        ];
        var belongingToPeriod = filters.Select(filter =>
            filter with
            {
                Search = filter.Search with { Period = (when.Id, procedures) },
            }
        );
        var openedInPeriod = filters.Select(filter =>
            filter with
            {
                From = filter.From > when.Start ? filter.From : when.Start,
                To = filter.To < when.End ? filter.To : when.End,
            }
        );
        return belongingToPeriod.Concat(openedInPeriod);
    }

    /// <summary>Returns the cases that any of the filters finds, in the order of the filters.</summary>
    internal async Task<HitGroup> FindAsync(IEnumerable<CaseFilter> filters, int limit, ViewContext context)
    {
        CaseListRow[] found = [];
        foreach (var filter in filters.TakeWhile(_ => found.Length <= HitGroup.MaxHits))
        {
            var limited = filter with { Size = HitGroup.MaxHits + 1 };
            var page = await cases.ListWithoutStepsAsync(context.Viewer.ForReads(), limited);
            found = [.. found.UnionBy(page.Items, row => row.Id)];
        }
        var shown = await cases.WithStepsAsync([.. found.Take(limit)]);
        // the assignees of a secret step are secret too
        var waiting = shown.Where(row => row.Waits is { IsSecret: false } && !row.Class.IsNeedToKnow());
        var assignees = await inbox.AssigneesAsync(waiting.Select(row => (row.Id, row.Waits!.Item)), default);
        var hits = shown.Select(row => HitOf(row, assignees[(row.Id, row.Waits?.Item ?? 0)].FirstOrDefault(), context));
        return new(HitKind.Case, found.Length, [.. hits]) { Cases = [.. found.Select(row => row.Id)] };
    }

    private SearchHit HitOf(CaseListRow row, InboxAssignee? assignee, ViewContext context)
    {
        var view = queries.Row(row, context);
        var state = view.Outcome ?? (view.State == "running" ? view.Waits : null) ?? view.StateWords;
        if (row.ClosedAt is { } closed)
            state += $", {closed.Day.Print()}";
        else if (assignee is not null)
            state += $", {context.Say("chờ", "with")} {context.RoleInSentence(assignee.Role)} {assignee.Name}";
        var place = view.Subject.Name.StartsWith(view.Organisation.Label, StringComparison.Ordinal)
            ? null
            : view.Organisation.Label;
        return new($"{view.Procedure.Name}: {view.Subject.Name}", $"/cases/{row.Id}", place, $"{row.Number} · {state}")
        {
            Deadline = view.BindingDeadline,
        };
    }
}
