using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Cases.WorkItems;
using Procedures.Api.Storage.Register;
using Procedures.Steps;

namespace Procedures.Api.Application.Cases.Content;

/// <summary>
/// Reads the recorded content of a case for one viewer. It reads the case once, with storage's access check, and takes missing names from
/// the register.
/// </summary>
[Singleton]
public sealed class ContentQueries(
    CaseStore cases,
    MemberStore members,
    FileStore files,
    Namesakes namesakes,
    ViewContexts views
)
{
    public async Task<ContentView?> FindAsync(Viewer viewer, CaseId id, Language language) =>
        await cases.FindAsync(viewer.ForReads(), id) is { } found
            ? (await LoadContentAsync(found, views.Context(viewer, language), useNamesAtEntry: true)).BuildAll()
            : null;

    /// <summary>Returns the case and its content from one read, for the content tab of the case page.</summary>
    public async Task<(CaseView Case, ContentView Content)?> WithCaseAsync(Viewer viewer, CaseId id, Language language)
    {
        if (await cases.FindAsync(viewer.ForReads(), id) is not { } found)
            return null;
        var context = await views.ContextAsync(viewer, language, found.State);
        return (
            CaseViews.Build(found, context),
            (await LoadContentAsync(found, context, useNamesAtEntry: true)).BuildAll()
        );
    }

    /// <summary>Returns the information needed for an open decision; null if the viewer sees no such work.</summary>
    public async Task<DecisionView?> DecisionAsync(Viewer viewer, WorkItemKey key, Language language)
    {
        if (
            await cases.FindAsync(viewer.ForReads(), key.Case) is not { } found
            || !found.State.WorkItems.TryGetValue(key.Item, out var item)
        )
            return null;
        return (await LoadContentAsync(found, views.Context(viewer, language))).ForDecision(
            item.Step,
            DossierViews.Build(found.State, found.Definition, views.Context(viewer, language))
        );
    }

    /// <summary>What was filled in before an open step; null when nothing was, or the viewer sees no such work.</summary>
    public async Task<EarlierView?> EarlierAsync(Viewer viewer, WorkItemKey key, Language language) =>
        await cases.FindAsync(viewer.ForReads(), key.Case) is { } found
        && found.State.WorkItems.TryGetValue(key.Item, out var item)
            ? (await LoadContentAsync(found, views.Context(viewer, language))).DescribeEarlier(item.Step)
            : null;

    /// <summary>Returns what was sent with a finished task; null if nothing was sent or the viewer may not see it.</summary>
    public async Task<ContentStepView?> SentAsync(Viewer viewer, WorkItemKey key, Language language) =>
        await cases.FindAsync(viewer.ForReads(), key.Case) is { } found
            ? (await LoadContentAsync(found, views.Context(viewer, language), useNamesAtEntry: true)).DescribeSent(
                key.Item
            )
            : null;

    /// <param name="useNamesAtEntry">true: show people's names as they were when each form was entered; false: show today's
    /// names</param>
    private async Task<ContentViews> LoadContentAsync(
        FoundCase found,
        ViewContext context,
        bool useNamesAtEntry = false
    )
    {
        var definition = found.Definition;
        var recorded = RecordedContent.From(found.Entries, definition, found.FindVersion, context.Language);
        var submissions = recorded.Steps.SelectMany(step => step.Submissions).ToArray();
        var people = useNamesAtEntry
            ? await NamesAtEntryAsync(submissions)
            : await CurrentNamesAsync(submissions, context);
        var distinctNames = useNamesAtEntry
            ? await namesakes.AmongAsync(
                people.Values.SelectMany(named => named, (_, person) => (person.Key, person.Value)),
                context.Viewer,
                context.Language
            )
            : context.Names();
        var distinctNamesByEntry = useNamesAtEntry ? await NamesakesAtEntryAsync(found, people, context) : [];
        var fileNames = HasFiles(recorded)
            ? await files.NamesAsync(found.State.Id)
            : ImmutableDictionary<string, string>.Empty;
        var papers = CasePapers
            .List(found.Entries, definition, context)
            .ToLookup(paper => paper.Entry, paper => CaseViews.Paper(paper, context));
        return new ContentViews(
            recorded,
            found.State,
            context,
            new FieldWords(
                recorded,
                context,
                people,
                entry => distinctNamesByEntry.GetValueOrDefault(entry, distinctNames),
                found.State
            ),
            fileNames,
            papers
        );
    }

    /// <summary>
    /// Reads the names that people had when each form was entered. The form's papers print the same names.
    /// </summary>
    private async Task<Dictionary<int, IReadOnlyDictionary<PersonId, string>>> NamesAtEntryAsync(
        StepSubmission[] submissions
    )
    {
        var names = new Dictionary<int, IReadOnlyDictionary<PersonId, string>>();
        foreach (var ofEntry in submissions.GroupBy(submission => submission.Entry.Number))
        {
            var named = ofEntry.SelectMany(submission => FormMembers.ListIds(submission.Fields, submission.Data));
            names[ofEntry.Key] = await members.NamesAsync([.. named.Distinct()], ofEntry.First().Entry.At);
        }
        return names;
    }

    /// <summary>
    /// A name from the past needs the note that distinguished it from namesakes at that time. Returns these notes for
    /// each entry that is older than the last correction of these people.
    /// </summary>
    private async Task<Dictionary<int, DistinctNames>> NamesakesAtEntryAsync(
        FoundCase found,
        Dictionary<int, IReadOnlyDictionary<PersonId, string>> people,
        ViewContext context
    )
    {
        var distinct = new Dictionary<int, DistinctNames>();
        var entries = found.Entries.Where(entry => people.GetValueOrDefault(entry.Number) is { Count: > 0 }).ToArray();
        var everybody = people.Values.SelectMany(named => named.Keys);
        if (entries is not [var first, ..] || await namesakes.LastCorrectionAsync(everybody, first.At) is not { } last)
            return distinct;
        foreach (var entry in entries.Where(entry => entry.At < last))
        {
            var named = people[entry.Number].Select(person => (person.Key, person.Value));
            distinct[entry.Number] = await namesakes.OnPaperAsync(
                named,
                PaperPrinter.FirstCellOf(found),
                entry.At,
                context
            );
        }
        return distinct;
    }

    private async Task<Dictionary<int, IReadOnlyDictionary<PersonId, string>>> CurrentNamesAsync(
        StepSubmission[] submissions,
        ViewContext context
    )
    {
        var forms = submissions.Select(submission => (submission.Fields, submission.Data));
        var names = await members.NamesAsync(FormMembers.WithoutKnownName(forms, context));
        var entries = submissions.Select(submission => submission.Entry.Number).Distinct();
        return entries.ToDictionary(entry => entry, _ => names);
    }

    private static bool HasFiles(RecordedContent recorded) =>
        recorded
            .Steps.SelectMany(step => step.Submissions)
            .Any(submission =>
                submission.Fields.Any(field =>
                    (
                        field.Type == FieldType.File
                        || field.Type == FieldType.Repeat && field.Fields.Any(column => column.Type == FieldType.File)
                    ) && submission.GetValue(field.Id) is { ValueKind: JsonValueKind.Array }
                )
            );
}
