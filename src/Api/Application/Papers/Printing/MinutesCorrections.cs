using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Register;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>A value that was corrected on the minutes of many cases.</summary>
/// <param name="Row">whom it concerns; null: it is a fact of the whole meeting</param>
internal sealed record MinutesChange(DateOnly On, string? Row, FormChange Change);

/// <summary>Finds what was corrected on <see cref="ListMinutes"/>, in any of their cases that the reader may see.</summary>
[Singleton]
public sealed class MinutesCorrections(
    ListedCases listedCases,
    CaseStore cases,
    MemberStore members,
    ViewContexts views
)
{
    /// <summary>
    /// Each row needs a read of its case's history. Minutes with more rows show only the corrections of the case from
    /// which they are opened.
    /// </summary>
    private const int MaxRows = 200;

    /// <summary>Oldest first.</summary>
    internal async Task<List<MinutesChange>> ListAsync(CasePaper paper, FoundCase found, Viewer reader)
    {
        if (paper.LapsedOn is not null || !ListMinutes.IsListMinutes(paper, found.Definition))
            return [];
        var context = views.Context(reader, Language.Vietnamese);
        var rows = await listedCases.RowsOfAsync(paper, found.State, found.Definitions, reader, context);
        var changes = new List<MinutesChange>();
        foreach (var row in rows.Where(row => rows.Length <= MaxRows || row.State.Id == found.State.Id))
        {
            var rowCase =
                row.State.Id == found.State.Id ? found : await cases.FindAsync(reader.ForReads(), row.State.Id);
            if (rowCase is not null)
                changes.AddRange(await ListForRowAsync(row, rowCase, context));
        }
        return [.. changes.Distinct().OrderBy(change => change.On)];
    }

    /// <summary>Returns the corrections of the step that an entry has finished.</summary>
    internal static IEnumerable<(DateOnly On, StepCorrected Correction)> ListOfStep(
        FoundCase found,
        string step,
        int finishedIn
    ) =>
        from entry in found.Entries
        from correction in entry.Events.OfType<StepCorrected>()
        where correction.Step == step && correction.Entry == finishedIn
        select (entry.At.Day, correction);

    private async Task<List<MinutesChange>> ListForRowAsync(ListedCase row, FoundCase found, ViewContext context)
    {
        var step = row.Definition.Step(row.Step);
        var commonFields = step.Together?.CommonFields ?? [];
        var subject = context.Names().OfSubject(row.State.Subject);
        var changes = new List<MinutesChange>();
        foreach (var (day, correction) in ListOfStep(found, row.Step, row.State.Written[row.Step].Number))
        {
            var names = await members.NamesAsync(FormChanges.UnnamedMembers(correction, row.Definition, context));
            var withNames = context with { Members = names };
            foreach (var change in FormChanges.Describe(correction, row.Definition, seesPrivate: false, withNames))
            {
                var isOfMeeting = change.FieldId is { } field && commonFields.Contains(field);
                changes.Add(new(day, isOfMeeting ? null : subject, change));
            }
        }
        return changes;
    }
}
