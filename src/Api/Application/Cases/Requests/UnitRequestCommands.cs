using Procedures.Api.Application.Reports.Requests;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.History;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Requests;
using Procedures.Running;

namespace Procedures.Api.Application.Cases.Requests;

/// <summary>What the page for a new request offers.</summary>
/// <param name="Procedure">the id of the procedure of requests</param>
/// <param name="Committees">those that the viewer works for, highest first</param>
/// <param name="Below">the number of units directly below the committee</param>
/// <param name="Cells">the number of cells below it</param>
/// <param name="Units">those that can be ticked, in the order of the tree</param>
public sealed record RequestForm(
    string Procedure,
    OrganisationReference Committee,
    IReadOnlyList<OrganisationReference> Committees,
    int Below,
    int Cells,
    IReadOnlyList<OrganisationReference> Units
)
{
    /// <summary>Whether all cells are directly below the committee, so that the two scopes are the same.</summary>
    public bool HasOnlyCells { get; init; }

    /// <summary>Whether a request to all cells goes through the committees below.</summary>
    public bool GoesThroughCommittees { get; init; }
}

/// <summary>Sends requests to the units below. Answering, passing on, returning and closing are ordinary acts on their cases.</summary>
[Singleton]
public sealed class UnitRequestCommands(CaseCommands cases, RequestFigures figures, ViewContexts views)
{
    /// <summary>A committee with more units than this is offered only those directly below it.</summary>
    private const int MaxUnitsToTick = 150;

    private Definition? Procedure =>
        views.Definitions.Published.FirstOrDefault(definition => definition.RequestRole is RequestRole.Asks);

    /// <summary>Whether the viewer works for a committee that can ask.</summary>
    public bool MayAsk(Viewer viewer) =>
        Procedure is not null && CommitteesOf(views.Context(viewer, Language.Vietnamese)).Length > 0;

    /// <summary>Returns null if the viewer cannot ask.</summary>
    /// <param name="organisation">the committee that asks; the default is the viewer's highest</param>
    public RequestForm? FormOf(Viewer viewer, int? organisation, Language language)
    {
        var context = views.Context(viewer, language);
        var committees = CommitteesOf(context);
        if (Procedure is not { } procedure || committees.Length == 0)
            return null;
        var tree = context.Organisations;
        var committee = committees.FirstOrDefault(candidate => candidate.Value == organisation, committees[0]);
        OrganisationId[] below = [.. tree.ChildrenAt(committee, context.Today)];
        OrganisationId[] all = [.. below.SelectMany(InOrderOfTree)];
        return new(
            procedure.Id,
            context.Organisation(committee),
            [.. committees.Select(context.Organisation)],
            below.Length,
            all.Count(IsCell),
            [.. (all.Length <= MaxUnitsToTick ? all : below).Select(context.Organisation)]
        )
        {
            HasOnlyCells = below.All(IsCell),
            GoesThroughCommittees = committee == tree.Root,
        };

        bool IsCell(OrganisationId unit) => OrganisationTypes.IsCell(tree.TypeAt(unit, context.Today));

        IEnumerable<OrganisationId> InOrderOfTree(OrganisationId unit) =>
            tree.ChildrenAt(unit, context.Today).SelectMany(InOrderOfTree).Prepend(unit);
    }

    /// <summary>Opens the request's case and sends it, in one commit. The units get their tasks moments later.</summary>
    public Task<CommandResult> SendAsync(Viewer viewer, NewRequest request, Idempotency? idempotency = null)
    {
        var committees = CommitteesOf(views.Context(viewer, Language.Vietnamese));
        if (Procedure is not { } procedure || committees.Length == 0)
            return Task.FromResult(CommandResult.Refused(Refusal.NotAllowed));
        var figureNames = figures.ChoicesOn(viewer.Today).ToDictionary(choice => choice.Key, choice => choice.Name.Vi);
        foreach (var (index, question) in (request.Questions ?? []).Index())
            if (question?.Figure is { } key && !figureNames.ContainsKey(key))
                return Task.FromResult(CommandResult.Refused(NoSuchFigure(index)));
        request = request with { Questions = [.. (request.Questions ?? []).Select(WithDefaultText)] };
        var committee = request.Organisation ?? committees[0].Value;
        return cases.OpenAsync(viewer, new(procedure.Id, committee, Subject: null, request.ToForm()), idempotency);

        NewQuestion? WithDefaultText(NewQuestion? question) =>
            question is { Text: null, Figure: { } key } ? question with { Text = figureNames[key] } : question;
    }

    private static Refusal NoSuchFigure(int question) =>
        Refusal.Invalid(
            $"{RequestFields.Questions}[{question}].{RequestFields.Figure}",
            "Hệ thống không có số liệu này.",
            "The system has no such figure."
        );

    private static OrganisationId[] CommitteesOf(ViewContext context) =>
        RequestRights.CommitteesOf(context.Viewer.Person, context.Organisations, context.Today);
}
