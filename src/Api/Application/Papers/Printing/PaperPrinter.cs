using System.Text.Json.Serialization;
using Procedures.Api.Application.Papers.Printing.Blanks;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Database;
using Procedures.Api.Storage.Register;
using Procedures.Api.Storage.Register.People;
using Procedures.Api.Storage.Rules;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// The text of a paper and the rule values that it is based on. It is stored as JSON, so its property names must never change.
/// </summary>
/// <param name="Assumed">values that have no known legal text</param>
public sealed record PaperContent(
    string Html,
    ImmutableArray<PaperLegalBasis> Grounds,
    ImmutableArray<PaperLegalBasis> Assumed
)
{
    /// <summary>Null if the paper was stored without a signature.</summary>
    public PaperSignature? Signature { get; init; }

    /// <summary>Null if the paper was stored without a letterhead.</summary>
    public PaperHead? Head { get; init; }

    /// <summary>The number of the edition that printed it. Null if it was stored by a release that kept no editions.</summary>
    public int? Edition { get; init; }

    /// <summary>A later release froze the paper, with a wording that differs from the original.</summary>
    [JsonIgnore]
    public bool IsReworded { get; init; }

    /// <summary>The text that the reader gets differs from the stored paper.</summary>
    [JsonIgnore]
    public bool IsExtract { get; init; }

    /// <summary>The text, split at its free passages. Empty for a paper that is read from the store.</summary>
    [JsonIgnore]
    public ImmutableArray<PaperSegment> Segments { get; init; } = [];

    /// <summary>Empty for a paper that is read from the store.</summary>
    [JsonIgnore]
    public ImmutableArray<PaperBlank> Blanks { get; init; } = [];

    /// <summary>Whether a printed paper has room for a signature.</summary>
    internal static bool HasSignature(string html) => html.Contains("class=\"sign\"", StringComparison.Ordinal);
}

/// <summary>
/// The parts of a paper's letterhead that come from the tree. The tree can be changed retroactively, so an extract
/// takes them from the stored
/// paper.
/// </summary>
/// <param name="Above">the organisation above the issuer</param>
public sealed record PaperHead(string? Above, string? Place)
{
    /// <summary>Null if the paper was stored without them.</summary>
    public AddresseeNames? Addressees { get; init; }
}

/// <summary>The merge fields <c>case.grassroots</c>, <c>case.between</c> and <c>case.decider</c>.</summary>
public sealed record AddresseeNames(string? Grassroots, string Between, string? Decider)
{
    /// <summary>The merge field <c>case.aboveDecider</c>. Null if the paper was stored without it.</summary>
    public string? AboveDecider { get; init; }
}

/// <summary>The signature block of a paper. Posts can be changed retroactively, so an extract takes it from the stored paper.</summary>
public sealed record PaperSignature(string Post, string? Name);

/// <param name="Cited">false: no text is known for it, so the paper cannot cite it</param>
public sealed record PaperLegalBasis(Text Words, string? Rule, bool Cited);

/// <summary>
/// Prints a paper from what a reader may see of its case. It uses the templates, names and rule values that were known when the paper was
/// made. Later entries do not change it, even if they apply from an earlier day, and neither does an upgrade.
/// </summary>
[Singleton]
public sealed class PaperPrinter(
    MemberStore members,
    CaseDryRun dryRuns,
    ViewContexts views,
    PaperEditions editions,
    ListedCases listedCases,
    Namesakes namesakes,
    ReferenceDataCache referenceData
)
{
    /// <param name="reader">a paper that lists many cases has only the rows that this reader may see</param>
    /// <param name="stored">the paper as it was frozen; its letterhead, its signature and its edition stay</param>
    /// <param name="rows">the exact cases to list, such as the rows of an unsent sheet; null: they are looked up</param>
    public async Task<PaperContent> PrintAsync(
        CasePaper paper,
        FoundCase found,
        Viewer reader,
        PaperContent? stored = null,
        ImmutableArray<ListedCase>? rows = null
    )
    {
        var prepared = await PrepareAsync(paper, found, reader, stored, draftRows: rows);
        // a correction cites minutes by the number in their letterhead, which no register holds
        if (
            paper.Correction is { Original: { Number: null } minutes } correction
            && prepared.Builder.Revision > MergeFieldRevision.First
        )
        {
            var number = (await PrepareAsync(minutes, found, reader, stored: null)).Builder.Number;
            paper = paper with { Correction = correction with { Original = minutes with { Number = number } } };
        }
        var (builder, mergeFields, templates, context, edition, typedTexts) = prepared;
        if (paper.Correction is not null)
            return new(
                CorrectionSheet.Print(paper, mergeFields, templates, found.Definition, context, builder.Revision),
                [],
                []
            )
            {
                Edition = edition,
            };
        var filled = new FilledPaper(builder.PrintMarked(templates, mergeFields), paper, typedTexts);
        var grounds = builder
            .Grounds()
            .Select(basis => new PaperLegalBasis(basis.Words, basis.Rule, basis.Cited is not null));
        var assumed = builder
            .Assumed(templates.TextOf(paper.Definition.Template))
            .Select(value => new PaperLegalBasis(value.Words, value.Rule, Cited: false));
        return new(filled.Html, [.. grounds], [.. assumed])
        {
            Signature = builder.Signature,
            Head = builder.Head,
            Edition = edition,
            Segments = filled.Segments,
            Blanks = filled.Blanks,
        };
    }

    /// <summary>Reads at once the names and facts of the papers that a page is about to print one by one.</summary>
    internal async Task ReadAheadAsync(IReadOnlyList<(CasePaper Paper, FoundCase Case)> papers, Instant madeAt)
    {
        if (papers.Count < 2 || !PageReads.AreCached)
            return;
        var tree = referenceData.Current.Directory;
        var people = papers.SelectMany(printed =>
            MergeFieldBuilder.PeopleIn(printed.Paper, printed.Case.State, printed.Case.Definition, tree)
        );
        await Task.WhenAll(
            members.NamesAsync([.. people.Distinct()], madeAt),
            dryRuns.ReadAheadForPapersAsync(papers.Select(printed => (printed.Case.State, printed.Paper.Date)))
        );
    }

    /// <summary>Returns the number of the edition that was in use when the paper was made.</summary>
    public int EditionOf(CasePaper paper, FoundCase found) => editions.GetNumber(EntryOf(paper, found).At);

    /// <summary>Returns the merge fields that a template of today may use.</summary>
    public async Task<Dictionary<string, object?>> MergeFieldsAsync(CasePaper paper, FoundCase found, Viewer reader) =>
        (await PrepareAsync(paper, found, reader, stored: null, isTrial: true)).MergeFields;

    /// <summary>Prints a paper that is not issued yet. Its number and date stay blank.</summary>
    /// <param name="rows">the cases that it will list</param>
    internal async Task<string> PrintDraftAsync(
        CasePaper paper,
        FoundCase found,
        Viewer reader,
        ImmutableArray<ListedCase> rows
    )
    {
        var draft = await PrepareAsync(paper, found, reader, stored: null, draftRows: rows);
        var printed = draft.Builder.PrintMarked(draft.Templates, NumberAndDate.LeaveOut(draft.MergeFields));
        return new FilledPaper(printed, paper, draft.OwnWords).Html;
    }

    /// <summary>Counts the cases that a paper lists for a reader; 0 if the paper is not a list.</summary>
    public async Task<int> CountListedAsync(CasePaper paper, FoundCase found, Viewer reader)
    {
        if (!paper.Definition.List)
            return 0;
        var context = views.Context(reader, Language.Vietnamese);
        return (
            await listedCases.RowsOfAsync(
                paper,
                StateAfterEntry(found.Entries, paper.Entry),
                found.Definitions,
                reader,
                context
            )
        ).Length;
    }

    /// <param name="OwnWords">what people typed for the free passages and blanks, by id</param>
    private sealed record PrintInputs(
        MergeFieldBuilder Builder,
        Dictionary<string, object?> MergeFields,
        TemplateSet Templates,
        ViewContext Context,
        int Edition,
        IReadOnlyDictionary<string, string> OwnWords
    );

    /// <param name="isTrial">somebody tries a template on the paper, so today's edition is used</param>
    private async Task<PrintInputs> PrepareAsync(
        CasePaper paper,
        FoundCase found,
        Viewer reader,
        PaperContent? stored,
        bool isTrial = false,
        ImmutableArray<ListedCase>? draftRows = null
    )
    {
        var state = StateAfterEntry(found.Entries, paper.Entry);
        var definition = found.Definition;
        var paperEntry = EntryOf(paper, found);
        var dataAtEntry = referenceData.Current.AsEnteredUntil(paperEntry.At);
        var editionNumber = isTrial ? editions.Current : stored?.Edition ?? editions.GetNumber(paperEntry.At);
        var (edition, catalogue, editionData) = await editions.OpenAsync(editionNumber, dataAtEntry);
        var templates = catalogue
            .On(editionData.Overrides, paper.Date)
            .For(WithOriginalWording(paper, found), definition);
        var people = await members.NamesAsync(
            MergeFieldBuilder.PeopleIn(paper, state, definition, editionData.Directory),
            paperEntry.At
        );
        var context = views.Context(reader, Language.Vietnamese) with
        {
            Now = paperEntry.At,
            Organisations = editionData.Directory,
            Competence = editionData.Competence,
            Rules = editionData.Rules,
            Members = people,
        };

        var isListMinutes = ListMinutes.IsListMinutes(paper, definition);
        // the other rows of such minutes have their corrections, so this case's row gets them too
        if (isListMinutes)
            state = MinutesCorrections
                .ListOfStep(found, paper.Step, paper.Entry)
                .Aggregate(state, (corrected, later) => later.Correction.ApplyTo(corrected));
        var rows = paper.Definition.List
            ? draftRows ?? await listedCases.RowsOfAsync(paper, state, found.Definitions, reader, context)
            : [];
        var revision = await editions.RevisionOfAsync(editionNumber);
        var namedAt = paperEntry.At;
        if (isListMinutes)
        {
            PersonId[] named =
            [
                .. rows.SelectMany(row =>
                        MergeFieldBuilder.PeopleIn(paper, row.State, row.Definition, editionData.Directory)
                    )
                    .Union(people.Keys),
            ];
            // such minutes show the corrected values of their rows, so they show the corrected names too
            var subjects = rows.Select(row => row.State.Subject.Person).OfType<PersonId>();
            if (draftRows is null && revision >= MergeFieldRevision.Namesakes)
                namedAt = await namesakes.LastCorrectionAsync(named.Concat(subjects), namedAt) ?? namedAt;
            people = await members.NamesAsync(named, namedAt);
            context = context with { Members = people };
        }
        if (draftRows is null && rows.Length > 1)
            rows = ListedCases.Sort(await WithNamesAtAsync(rows, paperEntry.At), paper.Date, context);
        // correct the names after sorting, so that each row keeps the number that it has on an earlier print
        if (namedAt != paperEntry.At)
            rows = await WithNamesAtAsync(rows, namedAt);
        var distinctNames = await DistinctNamesAsync(revision, people, state, rows, found, namedAt);
        context = context with
        {
            Namesakes = revision < MergeFieldRevision.Namesakes ? NamesakeGroups.None : distinctNames.Groups,
        };
        var printsQuotas = paper.Definition.List && templates.Contains(paper.Definition.Template, "{{#each quotas}}");
        // today's engine may need rule values that an earlier edition lacks
        var forEngine = dataAtEntry with { Competence = editionData.Competence };
        var citations = new Citations(editionData.Rules);
        var builder = new MergeFieldBuilder(paper, state, paperEntry, definition, context, people, citations)
        {
            Comments = MergeFieldBuilder.CommentsIn(found.Entries, paper.Entry),
            WrittenVotes = WrittenVoteRequest.ListByStep(found.Entries, paper.Entry),
            Revision = revision,
            Namesakes = distinctNames,
            GivesBirthDate = templates.Contains(paper.Definition.Template, "{{subject.birthDate}}"),
            Amended = paper.Definition.List
                ? VoidRows.AmendedBy(paper, CasePapers.List(found.Entries, definition, context), rows)
                : null,
            Competence = await dryRuns.CompetenceOfPaperAsync(state, paper.Date, forEngine),
            List = [.. rows.Select(RowOf)],
            Listed = [.. rows.Select(row => row.State.Subject.Person).OfType<PersonId>()],
            Issued = MergeFieldBuilder.IssuedIn(found.Entries),
            Missing = paper.Definition.List
                ? await listedCases.ExcludedAsync(paper, state, found.Definitions, reader, context, revision)
                : [],
            Quotas = printsQuotas ? await listedCases.QuotasAsync(paper, state, definition, rows, reader, context) : [],
        };
        var earlierFields = EarlierMergeFields.AppliesTo(edition.Name)
            ? new EarlierMergeFields(edition.Name, paper, state, context)
            : null;
        if ((stored?.Signature ?? await SignatureAsync(earlierFields, paperEntry.At)) is { } signature)
            builder.Signature = signature;
        if (stored?.Head is { } head)
            builder.Head = head;
        var mergeFields = builder.Build();
        earlierFields?.Restore(mergeFields, builder, definition, rows);
        return new(
            builder,
            mergeFields,
            templates,
            context,
            edition.Number,
            TypedTexts.For(paper, found.Entries, state)
        );

        Dictionary<string, object?> RowOf(ListedCase row, int index)
        {
            var ofRow = paper with { Step = row.Step };
            var rowBuilder = new MergeFieldBuilder(
                ofRow,
                row.State,
                paperEntry,
                row.Definition,
                context,
                people,
                citations
            )
            {
                Namesakes = distinctNames,
                // every edition before the revision Namesakes worded its rows as OneIdentity does
                Revision = revision < MergeFieldRevision.Namesakes ? MergeFieldRevision.OneIdentity : revision,
            };
            return rowBuilder.AsRow(index + 1);
        }
    }

    /// <summary>The other cases of a list follow a corrected name, but their rows keep the name that the paper had.</summary>
    private async Task<ImmutableArray<ListedCase>> WithNamesAtAsync(ImmutableArray<ListedCase> rows, Instant at)
    {
        var subjects = rows.Select(row => row.State.Subject.Person).OfType<PersonId>().Distinct();
        var names = await members.NamesAsync([.. subjects], at);
        return [.. rows.Select(WithNameAtThatTime)];

        ListedCase WithNameAtThatTime(ListedCase row) =>
            row.State.Subject is { Person: { } person } subject && names.TryGetValue(person, out var name)
                ? row with
                {
                    State = row.State with { Subject = subject with { Name = name } },
                }
                : row;
    }

    private async Task<DistinctNames> DistinctNamesAsync(
        MergeFieldRevision revision,
        IReadOnlyDictionary<PersonId, string> people,
        CaseState state,
        ImmutableArray<ListedCase> rows,
        FoundCase found,
        Instant madeAt
    )
    {
        if (revision < MergeFieldRevision.OneIdentity)
            return DistinctNames.None;
        var named = people.Select(person => (person.Key, person.Value));
        if (revision < MergeFieldRevision.Namesakes)
            return await namesakes.AsOnEarlierPapersAsync(named, state.Organisation);
        var subjects =
            from subject in rows.Select(row => row.State.Subject).Append(state.Subject)
            where subject.Person is not null
            select (subject.Person!.Value, subject.Name);
        return await namesakes.OnPaperAsync(subjects.Concat(named), FirstCellOf(found), madeAt);
    }

    /// <summary>
    /// Returns the cell in which the case was opened. The subject may have left it since, but its members still read
    /// the paper.
    /// </summary>
    internal static OrganisationId FirstCellOf(FoundCase found) =>
        found.Entries[0].Events.OfType<CaseOpened>().FirstOrDefault()?.Organisation ?? found.State.Organisation;

    /// <summary>A case may have moved to a version that words the paper differently.</summary>
    private PrintedPaper WithOriginalWording(CasePaper paper, FoundCase found)
    {
        var version = found
            .Entries.Where(entry => entry.Number <= paper.Entry)
            .SelectMany(entry => entry.Events)
            .Select(VersionAfter)
            .LastOrDefault(id => id is not null);
        var definition = version is null ? null : referenceData.Current.Definitions.Find(version);
        var earlierPaper = definition is null ? null : paper.Definition.FindInVersion(definition);
        return earlierPaper is null
            ? paper.Definition
            : paper.Definition with
            {
                Html = earlierPaper.Html,
                Wording = earlierPaper.Wording,
            };
    }

    private static string? VersionAfter(CaseEvent @event) =>
        @event switch
        {
            CaseOpened opened => opened.DefinitionVersion,
            CaseMigrated migrated => migrated.To,
            MigrationUndone undone => undone.Before.DefinitionVersion,
            _ => null,
        };

    private async Task<PaperSignature?> SignatureAsync(EarlierMergeFields? earlier, Instant madeAt)
    {
        if (earlier?.Signer() is not var (post, holder))
            return null;
        if (holder is null)
            return new(post, null);
        var names = await members.NamesAsync([holder.Person], madeAt);
        return new(post, PersonNames.FixCapitalisation(names.GetValueOrDefault(holder.Person) ?? holder.Name));
    }

    private static CaseEntry EntryOf(CasePaper paper, FoundCase found)
    {
        var entry = found.Entries.First(candidate => candidate.Number == paper.Entry);
        // a correction sheet from the register has the entry of its original, but the names and the templates of its
        // own time
        return paper.Correction?.InRegister is null ? entry : entry with { At = paper.MadeAt, Role = null };
    }

    /// <summary>Returns the case as it was after an entry, with only the data that papers use. Tokens and tasks are ignored.</summary>
    internal static CaseState StateAfterEntry(IEnumerable<CaseEntry> entries, int number) =>
        CaseEntry.Replay(
            entries
                .Where(entry => entry.Number <= number)
                .Select(entry => entry with { Events = [.. entry.Events.Where(IsUsedByPapers)] })
                .Where(entry => !entry.Events.IsEmpty)
        );

    private static bool IsUsedByPapers(CaseEvent @event) =>
        @event
            is CaseOpened
                or WorkItemCompleted
                or InterruptRaised
                or Lapsed
                or PaperIssued
                or SubjectLookedUp
                or CaseNamed
                or CaseMoved
                or TakenBack
                or CaseRewound
                or StepCorrected
                or RulesApplied;
}
