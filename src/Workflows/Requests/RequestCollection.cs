using Procedures.Campaigns;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Requests;

/// <summary>
/// The consultation of a request, or of an answer that is passed on. It opens an answer for each unit, and takes answers until its case
/// ends it. When all units have answered, the case takes the outcome "complete" once, and the workflow leads it back to
/// this step.
/// </summary>
internal sealed record RequestCollection : SubCases
{
    /// <summary>The term of the workflow that says when a request ends if nobody closes it.</summary>
    private const string TakenUntilPath = "terms.takenUntil";

    /// <param name="answer">the workflow of an answer; null: the step is in that workflow, which <paramref name="procedure"/> names</param>
    [System.Diagnostics.CodeAnalysis.SetsRequiredMembers]
    internal RequestCollection(Consultation configured, string procedure, Definition? answer)
        : base(configured)
    {
        Opened = new Campaign
        {
            CollectsAnswers = true,
            Opens =
            [
                .. configured.Opened.Opens.Select(opens =>
                    opens with
                    {
                        Procedure = procedure,
                        Drawn = answer,
                        For = new OrganisationsIn(
                            opens.For is OrganisationsIn may
                                ? new All([IsAskedCondition, may.Condition])
                                : IsAskedCondition
                        ),
                    }
                ),
            ],
            Milestones =
            [
                configured.Opened.Milestones[0] with
                {
                    Reached = [$"{RequestSteps.Answer}.{RequestSteps.Send}", RequestSteps.SumUp],
                },
            ],
            Until = new PathTerm(TakenUntilPath),
            Counted = new("đơn vị đã trả lời", "units have answered"),
            Read = AskedValues.AnswerReferences,
        };
    }

    private static readonly Condition IsAskedCondition = Condition.Parse(
        JsonElement.Parse(
            $$"""
            { "any": [
              { "all": [
                { "field": "{{AskedValues.Scope}}", "op": "is", "value": "{{RequestFields.IdOf(RequestScope.Below)}}" },
                { "field": "organisation.parent", "op": "is", "value": { "field": "{{AskedValues.Asker}}" } } ] },
              { "all": [
                { "field": "{{AskedValues.Scope}}", "op": "is", "value": "{{RequestFields.IdOf(RequestScope.Cells)}}" },
                { "field": "organisation.type", "op": "in", "value": ["{{OrganisationTypes.Cell}}", "{{OrganisationTypes.GrassrootsCell}}"] } ] },
              { "field": "{{AskedValues.Units}}", "op": "is", "value": { "field": "organisation.id" } } ] }
            """
        ),
        "for"
    );

    public override string Kind => "consultation";

    internal override void Arrive(Run run, Token token, Returned? returned)
    {
        if (run.State.Visits.ContainsKey(Id))
            run.WorkItems.Open(token, this, returned: null);
        else
            base.Arrive(run, token, returned);
    }

    internal override CampaignLaunched CreateLaunchEvent(CaseState @case, Facts facts, IValues values, DateOnly today)
    {
        var isPassedOn = Id == RequestSteps.Below;
        var form = @case.Visits[isPassedOn ? RequestSteps.Answer : RequestSteps.Ask].Data;
        var request = isPassedOn ? UnitRequest.PassedOn(@case, form) : UnitRequest.From(form);
        var goesThrough = request.GoesThroughCommittees(@case.Organisation, facts.Organisations);
        var given = new Dictionary<string, object?>
        {
            [AnswerWorkflow.Until] = request.Due,
            [AnswerWorkflow.Number] = @case.Number,
            [Consultation.AskedBy] = facts.Organisations.NameOf(@case.Organisation),
            [AskedValues.Asker] = @case.Organisation.Value,
            [AskedValues.FirstAsker] = Inherited(AskedValues.FirstAsker) ?? (object)@case.Organisation.Value,
            [AskedValues.Questions] = Inherited(AskedValues.Questions) ?? form.Property(RequestFields.Questions),
            [AskedValues.Note] = Inherited(AskedValues.Note) ?? (object?)request.Note,
            [AskedValues.PassesOn] = goesThrough ? true : null,
            [AskedValues.Scope] = RequestFields.IdOf(goesThrough ? RequestScope.Below : request.Scope),
            [AskedValues.Units] = request.Units.IsEmpty ? null : request.Units.Select(unit => unit.Value),
        };
        var stored = given
            .Where(entry => entry.Value is not null)
            .ToImmutableSortedDictionary(entry => entry.Key, entry => Settled.SerializeRecord(entry.Value));
        return new(Id, request.Name, today, stored, [CaseJson.Empty], []);

        JsonElement? Inherited(string path) =>
            isPassedOn && @case.Parent?.Given?.TryGetValue(path, out var value) == true ? value : null;
    }

    internal override Settled? End(StepContext context, CampaignCounts counts)
    {
        var words = new Text(
            $"Đã trả lời {counts.Done}/{counts.Scope}",
            $"{Numbers.Format(counts.Done).En} of {Numbers.Format(counts.Scope).En} have answered"
        );
        if (context.StoredValues.GetValue(TakenUntilPath).Day < context.Today)
            return new(Incomplete, words) { Brings = [new AskingEnded(Id, Answered: true)] };
        var isFirstTimeComplete = counts is { Open: 0, Done: > 0 } && !context.Case.Visits.ContainsKey(Id);
        return isFirstTimeComplete ? new(Complete, words) : null;
    }

    internal override bool EndsItsCases(bool answered) => !answered;

    public override IEnumerable<Use> Uses => [];

    public override ImmutableArray<RecordPath> Paths => [];

    internal override IEnumerable<RecordPath> MergeFields => [];
}
