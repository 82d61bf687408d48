using Procedures.Api.Application.Meetings.Campaigns;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Storage.Meetings.Campaigns;
using Procedures.Requests;

namespace Procedures.Api.Application.Reports.Requests;

/// <summary>A request with the answers that one viewer may see.</summary>
/// <param name="Units">the units that were asked directly, as far as the viewer sees them</param>
internal sealed record ReadRequest(
    CaseId Id,
    string Name,
    OrganisationId Asker,
    DateOnly SentOn,
    DateOnly Due,
    ImmutableArray<Question> Questions,
    IReadOnlyList<UnitAnswer> Units
)
{
    /// <summary>Null if nobody was asked. The units then have no answers.</summary>
    public VisibleCampaign? Campaign { get; init; }

    /// <summary>The committee whose request it is. It is above the asker if the asker has passed the request on.</summary>
    public OrganisationId FirstAsker { get; init; } = Asker;

    /// <summary>
    /// True if the units are only some of the asker's: the asker chose them, or the viewer sees only these.
    /// </summary>
    public bool IsOfSomeUnits { get; init; }

    public List<UnitAnswer> Parts => field ??= UnitAnswer.PartsOf(Units);
}

/// <summary>
/// Reads a request for a viewer, who gets the answers of their own units and of those below them. It reads one short
/// row for each unit, with one statement for each level. It never loads the cases of the answers.
/// </summary>
[Singleton]
public sealed class RequestReader(CampaignAccess access, AnswerStore answers, CaseStore cases)
{
    /// <summary>Returns null if the case asks nothing, or the viewer may not know of it.</summary>
    internal async Task<ReadRequest?> ReadAsync(CaseId id, ViewContext context, CancellationToken cancel)
    {
        var viewer = context.Viewer;
        if (await access.FindAsync(viewer, id, step: null, cancel) is not { } visible)
            return await ReadWithoutCampaignAsync(id, context, cancel);
        if (!visible.Definition.CollectsAnswers)
            return null;
        var stored = visible.Stored;
        var given = stored.Launch.Given;
        var rows = await answers.ListAsync([id], cancel);
        var visibleRows = rows.FindAll(row => viewer.Sees(row.UnitPath));
        return new(
            id,
            stored.Name,
            stored.Organisation,
            stored.LaunchedAt.Day,
            AskedValues.DueOf(given),
            AskedValues.QuestionsOf(given),
            await WithUnitsBelowAsync(visibleRows, viewer, cancel)
        )
        {
            Campaign = visible,
            FirstAsker = new(given[AskedValues.FirstAsker].GetInt32()),
            IsOfSomeUnits = AskedValues.HasChosenUnits(given) || !SeesWhole(stored.Organisation, context),
        };
    }

    internal Task<List<CaseId>> SentAsync(
        OrganisationId asker,
        DateOnly first,
        DateOnly last,
        CancellationToken cancel
    ) => answers.SentAsync(asker, first, last, cancel);

    private async Task<List<UnitAnswer>> WithUnitsBelowAsync(
        List<AnswerRow> rows,
        Viewer viewer,
        CancellationToken cancel
    )
    {
        CaseId[] passedOn = [.. rows.Where(row => row.Answer.IsPassedOn).Select(row => row.Case).OfType<CaseId>()];
        if (passedOn.Length == 0)
            return rows.ConvertAll(row => new UnitAnswer(row, []));

        // a cell may have moved to another committee since it was asked
        var rowsBelow = (await answers.ListAsync(passedOn, cancel)).FindAll(row => viewer.Sees(row.UnitPath));
        var below = (await WithUnitsBelowAsync(rowsBelow, viewer, cancel)).ToLookup(answer => answer.Row.Asking);
        return rows.ConvertAll(row => new UnitAnswer(row, row.Case is { } id ? [.. below[id]] : []));
    }

    /// <summary>A request for known figures alone has no campaign.</summary>
    private async Task<ReadRequest?> ReadWithoutCampaignAsync(CaseId id, ViewContext context, CancellationToken cancel)
    {
        if (
            await cases.FindAsync(context.Viewer.ForReads(), id, cancel) is not { State: var @case } found
            || UnitRequest.Find(@case, found.Definition) is not { } request
            || request.Questions.Any(question => question.IsAsked)
        )
            return null;
        var tree = context.Organisations;
        var sentOn = @case.Visits[RequestSteps.Ask].EventDate;
        var units =
            from unit in request.UnitsOf(@case.Organisation, tree, sentOn)
            let path = tree.PathAt(unit, context.Today)
            where context.Viewer.Sees(path)
            orderby unit
            select new UnitAnswer(new(id, Case: null, unit, path, IsDone: false, Due: null, new()), []);
        return new(id, request.Name, @case.Organisation, sentOn, request.Due, request.Questions, [.. units])
        {
            IsOfSomeUnits = request.Scope == RequestScope.Chosen || !SeesWhole(@case.Organisation, context),
        };
    }

    private static bool SeesWhole(OrganisationId asker, ViewContext context) =>
        context.Viewer.Sees(context.Organisations.PathPrefixAt(asker, context.Today));
}
