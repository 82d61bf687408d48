using Procedures.Api.Application.Viewing;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Papers;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Printing;

/// <summary>A paper of a case: issued with a number, or printed from what a step or an interrupt recorded.</summary>
/// <param name="Id">the step that made the paper and its number within that step: "cell-vote-1". It reveals nothing else about the case</param>
/// <param name="Earlier">its id in the URLs of earlier versions: the entry that made it and its position in that entry</param>
/// <param name="Entry">the number of that entry; the paper shows what was known then</param>
/// <param name="Number">null if the paper has no number from a register</param>
/// <param name="LapsedOn">the day on which the round that made it was repeated, or an outcome voided it</param>
/// <param name="Row">its row, if the step issues one paper for each row</param>
public sealed record CasePaper(
    string Id,
    string Earlier,
    int Entry,
    PrintedPaper Drawn,
    string? Number,
    DateOnly Date,
    OrganisationId Issuer,
    string Step,
    DateOnly? LapsedOn,
    JsonElement? Row
)
{
    /// <summary>What this paper corrects; null if it is not a correction.</summary>
    public CorrectedPaper? Correction { get; init; }

    /// <summary>Its place in the run of numbers of a congress; null for other papers, and for one that the register numbers.</summary>
    public int? InCongress { get; init; }

    /// <summary>A numbered paper is corrected by a paper with a number of its own instead.</summary>
    internal bool TakesCorrectionSheet => Number is null && !Drawn.List;

    /// <summary>The entry that made the paper or, for a correction, the paper that it corrects.</summary>
    internal int FirstEntry => Correction?.Original.FirstEntry ?? Entry;

    /// <summary>Whether this is that numbered paper, and not a correction with the same number from another book.</summary>
    internal bool Is(IssuedPaper issued) =>
        Correction is null && Number is not null && issued.Is(Drawn.Code, Number, Date);
}

/// <summary>What a correcting paper is about: a corrected step, or the wording of an issued paper.</summary>
public sealed record CorrectedPaper(CasePaper Original, string Reason, StepCorrected? Step, PaperAmendment? Amendment);

/// <summary>Finds the papers in a case's history, in the order in which they were made.</summary>
internal sealed class CasePapers(Definition definition, OrganisationDirectory organisations, CompetenceTable competence)
{
    private ImmutableList<CasePaper> papers = [];
    private OrganisationId at;

    /// <summary>The entry that stands for an unfinished form. It has no event for the paper that its step would issue.</summary>
    private int? Sketched { get; init; }

    public static ImmutableList<CasePaper> Of(
        IEnumerable<CaseEntry> entries,
        Definition definition,
        ViewContext context,
        int? sketched = null
    ) => new CasePapers(definition, context.Organisations, context.Competence) { Sketched = sketched }.Read(entries);

    private ImmutableList<CasePaper> Read(IEnumerable<CaseEntry> entries)
    {
        var before = new Dictionary<int, ImmutableList<CasePaper>> { [0] = papers };
        foreach (var entry in entries)
        {
            var done = default(JsonElement);
            var issued = 0;
            foreach (var @event in entry.Events)
                switch (@event)
                {
                    case CaseOpened opened:
                        at = opened.Organisation;
                        break;
                    case CaseMoved moved:
                        at = moved.To;
                        break;
                    case WorkItemCompleted completed:
                        done = completed.Data;
                        Print(
                            entry,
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
                        Print(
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
                        FollowDay(corrected);
                        if (
                            papers.FirstOrDefault(paper =>
                                paper.Entry == corrected.Entry
                                && paper.Step == corrected.Step
                                && paper.TakesCorrectionSheet
                            ) is
                            { } minutes
                        )
                            AddCorrection(entry, null, new(minutes, corrected.Reason, corrected, null));
                        break;
                    case PaperIssued { Paper: var paper, Series: var series }
                        when definition.Papers.FirstOrDefault(otherPaper =>
                            otherPaper.Code == paper.Code && otherPaper.IsOf(paper.Step, DocumentStep.Issued)
                        )
                            is { } drawn:
                        Add(
                            entry,
                            drawn with
                            {
                                Series = series,
                            },
                            paper.Number,
                            paper.Date,
                            paper.Issuer,
                            paper.Step,
                            drawn.Rows is { } rows ? Row(done, rows, issued++) : null
                        );
                        break;
                    case Lapsed lapsed:
                        papers =
                        [
                            .. papers.Select(paper =>
                                paper.LapsedOn is null
                                && paper.Entry != entry.Number
                                && (lapsed.Codes.Contains(paper.Drawn.Code) || lapsed.Steps.Contains(paper.Step))
                                    ? paper with
                                    {
                                        LapsedOn = entry.On,
                                    }
                                    : paper
                            ),
                        ];
                        break;
                    case CaseRewound rewound:
                        papers =
                        [
                            .. papers.Select(paper =>
                                (rewound.KeepsCorrections ? paper.FirstEntry : paper.Entry) >= rewound.Entry
                                    ? paper with
                                    {
                                        LapsedOn = paper.LapsedOn ?? entry.On,
                                    }
                                    : paper
                            ),
                        ];
                        break;
                    // taking back undoes both the step's papers and the lapse of the papers that they replaced
                    case TakenBack taken:
                        papers = before.GetValueOrDefault(taken.Before.Version, papers);
                        break;
                }
            before[entry.Number] = papers;
        }
        return CongressNumbers.GiveTo(papers, definition);
    }

    /// <param name="handler">the organisation whose post did the step; null if it is the case's own, or the history does not record it</param>
    /// <param name="isPart">only a part of the step was finished, so only papers that are defined for that part are printed</param>
    private void Print(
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
        var issued =
            entry.Number == Sketched ? null : (definition.Nodes.GetValueOrDefault(step) as HumanStep)?.Issues?.Code;
        foreach (
            var drawn in definition.Papers.Where(paper =>
                paper.Code != issued && paper.IsOf(step, outcome) && (!isPart || !paper.Outcomes.IsEmpty)
            )
        )
        {
            var date =
                drawn.DateField is { } field
                && data.ValueKind == JsonValueKind.Object
                && data.TryGetProperty(field, out var value)
                && Value.From(value).Day is { } day
                    ? day
                    : on;
            Add(
                entry,
                drawn,
                null,
                date,
                IssuerOf(drawn, entry, date, body, definition.IsHandledAt(step, drawn.Issuer) ? handler : null),
                step,
                drawn.Rows is { } rows && entry.Number == Sketched ? Row(data, rows, 0) : null
            );
        }
    }

    /// <summary>An amendment without a day was printed as the correction of the latest paper with its number, and stays so.</summary>
    private CasePaper? AmendedPaper(string code, PaperAmendment amendment) =>
        papers
            .Where(paper => paper.Drawn.Code == code && paper.Number == amendment.Number)
            .LastOrDefault(paper =>
                amendment.Date is null || (paper.Correction is null && paper.Date == amendment.Date)
            );

    /// <summary>Counting minutes find their rows by their day, so they move with a day that is corrected.</summary>
    private void FollowDay(StepCorrected corrected)
    {
        if (corrected.On is not { } day)
            return;
        papers = papers.ConvertAll(paper =>
            ListMinutes.Are(paper, definition) && paper.Entry == corrected.Entry ? paper with { Date = day } : paper
        );
    }

    private void AddCorrection(CaseEntry entry, string? number, CorrectedPaper correction)
    {
        var original = correction.Original;
        var name = new Text($"Đính chính: {original.Drawn.Name.Vi}", $"Correction: {original.Drawn.Name.En}");
        Add(
            entry,
            original.Drawn with
            {
                Name = name,
                List = false,
                Grounds = [],
            },
            number,
            entry.At.Day,
            original.Issuer,
            original.Step,
            null
        );
        papers = papers.SetItem(papers.Count - 1, papers[^1] with { Correction = correction });
    }

    private void Add(
        CaseEntry entry,
        PrintedPaper drawn,
        string? number,
        DateOnly date,
        OrganisationId issuer,
        string step,
        JsonElement? row
    ) =>
        papers = papers.Add(
            new CasePaper(
                $"{step}-{papers.Count(paper => paper.Step == step) + 1}",
                $"{entry.Number}-{papers.Count(paper => paper.Entry == entry.Number) + 1}",
                entry.Number,
                drawn,
                number,
                date,
                issuer,
                step,
                null,
                row
            )
        );

    /// <param name="handler">the issuer recorded in the history; the competence table alone knows neither the case's subject nor the vote's
    /// result</param>
    private OrganisationId IssuerOf(
        PrintedPaper drawn,
        CaseEntry entry,
        DateOnly on,
        Seat? body,
        OrganisationId? handler
    ) =>
        drawn.Issuer switch
        {
            PrintedPaper.Body => body?.Organisation ?? at,
            IssuedDocument.Handler => entry.Organisation ?? at,
            Places.Decider => handler ?? competence.Find(definition.Matter, at, on, organisations)?.Decider ?? at,
            Places.Proposer => handler ?? competence.Find(definition.Matter, at, on, organisations)?.Proposer ?? at,
            var place => organisations.Place(place, at, on) ?? at,
        };

    private static JsonElement? Row(JsonElement data, string rows, int index) =>
        data.ValueKind == JsonValueKind.Object
        && data.TryGetProperty(rows, out var list)
        && list.ValueKind == JsonValueKind.Array
        && index < list.GetArrayLength()
            ? list[index]
            : null;
}
