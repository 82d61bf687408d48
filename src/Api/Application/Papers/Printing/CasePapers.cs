using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>A paper of a case: issued with a number, or printed from what a step or an interrupt recorded.</summary>
/// <param name="Id">the step that made the paper and its number within that step: "cell-vote-1". It reveals nothing else about the case</param>
/// <param name="Entry">the number of the history entry that made the paper; the paper shows what was known then</param>
/// <param name="Number">null if the paper has no number from a register</param>
/// <param name="LapsedOn">the day on which the round that made it was repeated, or an outcome voided it</param>
/// <param name="Row">its row, if the step issues one paper for each row</param>
public sealed record CasePaper(
    string Id,
    int Entry,
    PrintedPaper Definition,
    string? Number,
    DateOnly Date,
    OrganisationId Issuer,
    string Step,
    DateOnly? LapsedOn,
    JsonElement? Row
)
{
    /// <summary>When its entry was made. The paper keeps the names that organisations had then.</summary>
    public Instant MadeAt { get; init; }

    /// <summary>What this paper corrects; null if it is not a correction.</summary>
    public CorrectedPaper? Correction { get; init; }

    /// <summary>Its place in the number sequence of a congress; null for other papers, and for one that the register numbers.</summary>
    public int? CongressSerial { get; init; }

    /// <summary>
    /// Whether the paper is corrected by a correction sheet. A numbered paper is corrected by another numbered paper
    /// instead.
    /// </summary>
    internal bool TakesCorrectionSheet => Number is null && !Definition.List;

    /// <summary>Whether the paper gets a correction sheet when a person is corrected in the register.</summary>
    internal bool TakesRegisterSheet => TakesCorrectionSheet && Correction is null;

    /// <summary>What a paper that corrects this one is called, and how it is printed.</summary>
    internal PrintedPaper DefinitionOfCorrection() =>
        Definition with
        {
            Name = new Text($"Đính chính: {Definition.Name.Vi}", $"Correction: {Definition.Name.En}"),
            List = false,
            Grounds = [],
        };

    /// <summary>The entry that made the paper or, for a correction, the paper that it corrects.</summary>
    internal int FirstEntry => Correction?.Original.FirstEntry ?? Entry;

    /// <summary>Whether this is that numbered paper, and not a correction with the same number from another book.</summary>
    internal bool Is(IssuedPaper issued) =>
        Correction is null && Number is not null && issued.Matches(Definition.Code, Number, Date);
}

/// <summary>What a correcting paper is about: a corrected step or person, or an issued paper's wording.</summary>
public sealed record CorrectedPaper(CasePaper Original, string Reason, StepCorrected? Step, PaperAmendment? Amendment)
{
    /// <summary>The results of a meeting's votes that the same action has corrected, and their entry.</summary>
    internal (int Entry, StepCorrected Step)? Joined { get; init; }

    /// <summary>The details of people that the register has corrected. No entry of the case records them.</summary>
    internal IReadOnlyList<FormChange>? InRegister { get; init; }

    /// <summary>The date in the paper's head before this correction. An earlier sheet may have changed it.</summary>
    internal DateOnly? DateBefore { get; init; }

    /// <summary>The date that the paper's head should have after this correction.</summary>
    internal DateOnly? DateAfter { get; init; }
}

/// <summary>Finds the papers in a case's history, in the order in which they were made.</summary>
internal sealed class CasePapers(Definition definition, OrganisationDirectory organisations, CompetenceTable competence)
{
    private readonly ItemCorrections itemCorrections = new();
    private ImmutableList<CasePaper> papers = [];
    private OrganisationId caseOrganisation;

    /// <summary>The entry that stands for an unfinished form. It has no event for the paper that its step would issue.</summary>
    private int? SketchEntry { get; init; }

    public static ImmutableList<CasePaper> List(
        IEnumerable<CaseEntry> entries,
        Definition definition,
        ViewContext context,
        int? sketchEntry = null
    ) =>
        new CasePapers(definition, context.Organisations, context.Competence) { SketchEntry = sketchEntry }.Read(
            entries
        );

    private ImmutableList<CasePaper> Read(IEnumerable<CaseEntry> entries)
    {
        var papersAfterEntry = new Dictionary<int, ImmutableList<CasePaper>> { [0] = papers };
        foreach (var entry in entries)
        {
            var formData = default(JsonElement);
            var rowIndex = 0;
            foreach (var @event in entry.Events)
                switch (@event)
                {
                    case CaseOpened opened:
                        caseOrganisation = opened.Organisation;
                        break;
                    case CaseMoved moved:
                        caseOrganisation = moved.To;
                        break;
                    case WorkItemCompleted { PrintsNothing: false } completed:
                        formData = completed.Data;
                        AddUnnumbered(
                            entry with
                            {
                                Organisation = completed.PrintedFor ?? entry.Organisation,
                            },
                            completed.Step,
                            completed.Outcome,
                            completed.Data,
                            completed.On,
                            completed.Body,
                            completed.Handler,
                            completed.Next is not null
                        );
                        break;
                    case InterruptRaised raised:
                        AddUnnumbered(
                            entry,
                            raised.Interrupt,
                            raised.Interrupt,
                            raised.Data,
                            raised.On,
                            handler: raised.Handler
                        );
                        break;
                    case PaperIssued { Amends: { } amendment, Paper: var issuedNow }:
                        if (AmendedPaper(issuedNow.Code, amendment) is { } amended)
                            AddCorrection(entry, issuedNow.Number, new(amended, amendment.Reason, null, amendment));
                        break;
                    case StepCorrected corrected:
                        ApplyCorrectedDate(corrected);
                        if (itemCorrections.Read(corrected) is { } stated && MinutesOf(stated) is { } minutes)
                            AddCorrectionSheet(entry, minutes, stated);
                        break;
                    case PaperIssued { IsOutside: false, Paper: var paper } issued
                        when DefinitionOf(paper) is { } defined:
                        var row = defined.Rows is { } rows ? FieldViews.RowAt(formData, rows, rowIndex++) : null;
                        var inSeries = defined with { Series = issued.Series };
                        Add(entry, inSeries, paper.Number, paper.Date, paper.Issuer, paper.Step, row);
                        break;
                    case Lapsed lapsed:
                        Lapse(entry.On, paper => paper.Entry != entry.Number && IsNamedIn(lapsed, paper));
                        break;
                    case CaseRewound rewound:
                        Lapse(entry.On, paper => IsVoidedBy(rewound, paper));
                        break;
                    // an undo reverses both the step's papers and the lapse of the papers that they replaced
                    case TakenBack takenBack:
                        papers = papersAfterEntry.GetValueOrDefault(takenBack.Before.Version, papers);
                        break;
                }
            papersAfterEntry[entry.Number] = papers;
        }
        return CongressNumbers.Assign(papers, definition);
    }

    private PrintedPaper? DefinitionOf(IssuedPaper issued) =>
        definition.Papers.FirstOrDefault(paper =>
            paper.Code == issued.Code && paper.IsOf(issued.Step, DocumentStep.Issued)
        );

    private CasePaper? MinutesOf(StepCorrected corrected) =>
        papers.Find(paper =>
            paper.Entry == corrected.Entry && paper.Step == corrected.Step && paper.TakesCorrectionSheet
        );

    private void Lapse(DateOnly date, Func<CasePaper, bool> isVoid) =>
        papers = papers.ConvertAll(paper => isVoid(paper) ? paper with { LapsedOn = paper.LapsedOn ?? date } : paper);

    private static bool IsNamedIn(Lapsed lapsed, CasePaper paper) =>
        lapsed.Codes.Contains(paper.Definition.Code) || lapsed.Steps.Contains(paper.Step);

    private static bool IsVoidedBy(CaseRewound rewound, CasePaper paper) =>
        (rewound.KeepsCorrections ? paper.FirstEntry : paper.Entry) >= rewound.Entry;

    /// <param name="handler">the organisation whose post did the step; null if it is the case's own, or the history does not record it</param>
    /// <param name="isPart">only a part of the step was finished, so only papers that are defined for that part are printed</param>
    private void AddUnnumbered(
        CaseEntry entry,
        string step,
        string outcome,
        JsonElement data,
        DateOnly on,
        Seat? body = null,
        OrganisationId? handler = null,
        bool isPart = false
    )
    {
        // the paper that the step issues has its own event, so it is skipped here
        var issuedCode =
            entry.Number == SketchEntry ? null : (definition.Nodes.GetValueOrDefault(step) as HumanStep)?.Issues?.Code;
        foreach (
            var paperDefinition in definition.Papers.Where(paper =>
                paper.Code != issuedCode && paper.IsOf(step, outcome) && (!isPart || !paper.Outcomes.IsEmpty)
            )
        )
        {
            if (!paperDefinition.HasContentIn(data))
                continue;
            var dateValue = paperDefinition.DateField is { } field ? FieldViews.GetValue(data, field) : null;
            var date = dateValue is { } value ? Value.From(value).Day ?? on : on;
            var recordedIssuer = definition.IsHandledAt(step, paperDefinition.Issuer) ? handler : null;
            var issuer = IssuerOf(paperDefinition, entry, date, body, recordedIssuer);
            var row =
                paperDefinition.Rows is { } rows && entry.Number == SketchEntry
                    ? FieldViews.RowAt(data, rows, 0)
                    : null;
            Add(entry, paperDefinition, number: null, date, issuer, step, row);
        }
    }

    /// <summary>An amendment without a date refers to the latest paper with its number, as when it was first printed.</summary>
    private CasePaper? AmendedPaper(string code, PaperAmendment amendment) =>
        papers
            .Where(paper => paper.Definition.Code == code && paper.Number == amendment.Number)
            .LastOrDefault(paper =>
                amendment.Date is null || (paper.Correction is null && paper.Date == amendment.Date)
            );

    /// <summary>The minutes of a count find their rows by date, so a corrected date applies to them too.</summary>
    private void ApplyCorrectedDate(StepCorrected corrected)
    {
        if (corrected.On is not { } day)
            return;
        papers = papers.ConvertAll(paper =>
            ListMinutes.IsListMinutes(paper, definition) && paper.Entry == corrected.Entry
                ? paper with
                {
                    Date = day,
                }
                : paper
        );
    }

    /// <summary>
    /// One action adds one correction sheet to the minutes, even if it corrects both the meeting and the results of its
    /// votes.
    /// </summary>
    private void AddCorrectionSheet(CaseEntry entry, CasePaper minutes, StepCorrected corrected)
    {
        var last = papers.FindLastIndex(paper => paper.Correction?.Original.Id == minutes.Id);
        var previous = last < 0 ? null : papers[last].Correction;
        if (corrected.JoinsPrevious == true && previous is { Joined: null })
        {
            var joined = previous with { Joined = (entry.Number, corrected) };
            papers = papers.SetItem(last, papers[last] with { Correction = joined });
            return;
        }
        var before = previous?.DateAfter ?? minutes.Date;
        var typed = minutes.Definition.DateField is { } field ? Value.GetValue(corrected.Data, field).Day : null;
        AddCorrection(
            entry,
            number: null,
            new(minutes, corrected.Reason, corrected, null)
            {
                DateBefore = before,
                DateAfter = typed ?? corrected.On ?? before,
            }
        );
    }

    private void AddCorrection(CaseEntry entry, string? number, CorrectedPaper correction)
    {
        var original = correction.Original;
        var paperDefinition = original.DefinitionOfCorrection();
        Add(entry, paperDefinition, number, entry.At.Day, original.Issuer, original.Step, row: null);
        papers = papers.SetItem(papers.Count - 1, papers[^1] with { Correction = correction });
    }

    private void Add(
        CaseEntry entry,
        PrintedPaper paperDefinition,
        string? number,
        DateOnly date,
        OrganisationId issuer,
        string step,
        JsonElement? row
    ) =>
        papers = papers.Add(
            new CasePaper(
                $"{step}-{papers.Count(paper => paper.Step == step) + 1}",
                entry.Number,
                paperDefinition,
                number,
                date,
                issuer,
                step,
                null,
                row
            )
            {
                MadeAt = entry.At,
            }
        );

    /// <param name="handler">the issuer recorded in the history; the competence table alone knows neither the case's subject nor the vote's
    /// result</param>
    private OrganisationId IssuerOf(
        PrintedPaper paperDefinition,
        CaseEntry entry,
        DateOnly on,
        Seat? body,
        OrganisationId? handler
    )
    {
        return PaperIdentity.IssuerOf(paperDefinition.Issuer, entry.Organisation, body?.Organisation, PlaceOf)
            ?? caseOrganisation;

        OrganisationId? PlaceOf(string place) =>
            place switch
            {
                Places.Decider => handler ?? FindCompetence()?.Decider,
                Places.Proposer => handler ?? FindCompetence()?.Proposer,
                _ => organisations.Place(place, caseOrganisation, on),
            };

        Competence? FindCompetence() => competence.Find(definition.Matter, caseOrganisation, on, organisations);
    }
}
