using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Designing.Flowcharts;
using Procedures.Api.Application.Shared;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Cases.Running;
using Procedures.Api.Storage.Designing;
using Procedures.Definitions;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing;

/// <summary>Reads the published procedures: what they are, who may start one and with which form.</summary>
[Singleton]
public sealed class ProcedureQueries(DefinitionStore definitions, CaseDryRun dryRuns, ViewContexts views, DemoMode demo)
{
    /// <summary>For a list to choose from. Unlike <see cref="List"/>, it need not ask every organisation who may start a case.</summary>
    public IReadOnlyList<(string Id, string Name)> Names(Language language) =>
        [.. definitions.Published.Select(definition => (definition.Id, definition.Name.In(language)))];

    public bool MayStartAny(Viewer viewer)
    {
        var context = views.Context(viewer, Language.Vietnamese);
        return definitions.Published.Any(definition => StartPermissions.OrganisationsFor(definition, context).Any());
    }

    public IReadOnlyList<ProcedureRowView> List(Viewer viewer, Language language)
    {
        var context = views.Context(viewer, language);
        return
        [
            .. definitions.Published.Select(definition => new ProcedureRowView(
                definition.Id,
                definition.Version,
                context.Say(definition.Name),
                StartPermissions.OrganisationsFor(definition, context).Any(),
                definition.SubjectKind
            )),
        ];
    }

    /// <summary>
    /// Returns the procedure with its start form; null if there is none. <paramref name="organisation"/> is where the case would be opened.
    /// The default is the first place where the viewer may open one.
    /// </summary>
    public async Task<ProcedureView?> FindAsync(Viewer viewer, string id, Language language, int? organisation = null)
    {
        if (definitions.Latest(id) is not { } definition)
            return null;
        var context = views.Context(viewer, language);
        var places = StartPermissions.OrganisationsFor(definition, context).ToList();
        var place = places.FirstOrDefault(candidate => candidate.Value == organisation, places.FirstOrDefault());
        var fields =
            places.Count > 0
                ? await FormAsync(definition, place, viewer, context)
                : FieldViews.Build(FirstHumanStep(definition)?.Fields ?? [], FormSources.None, context);
        var roles = definition.Start.Who.Select(who => who.Role).OfType<string>().Distinct().ToArray();
        var start = new StartView(
            roles,
            definition.SubjectKind,
            places.Count > 0,
            [.. places.Select(context.Organisation)],
            new FormView(fields)
        );
        var visible = definition.ForOutsiders();
        return new ProcedureView(
            definition.Id,
            definition.Version,
            context.Say(definition.Name),
            definition.Prefix,
            start,
            [
                .. visible.HumanSteps.Select(step => new ProcedureStepView(
                    step.Id,
                    step.Kind,
                    context.Say(step.Label),
                    CaseLabels.Basis(step.Basis, context.Today, context)
                )),
            ],
            [
                .. visible.Dossier.Select(line => new ProcedureDossierLineView(
                    line.Code,
                    context.Say(line.Name),
                    line.Required,
                    CaseLabels.Basis(line.Basis, context.Today, context)
                )),
            ]
        );
    }

    public Topic TopicOf(string id) => definitions.Latest(id)?.Topic ?? Topic.Other;

    /// <summary>The workflow without a case, for a page about the procedure.</summary>
    public FlowchartView? Flowchart(Viewer viewer, string id, Language language) =>
        definitions.Latest(id) is { } definition
            ? Flowcharts.Flowchart.Build(definition.ForOutsiders(), views.Context(viewer, language)).ToView()
            : null;

    private async Task<IReadOnlyList<FieldView>> FormAsync(
        Definition definition,
        OrganisationId place,
        Viewer viewer,
        ViewContext context
    )
    {
        if (FirstHumanStep(definition) is not { } intake)
            return [];
        var subject = new Subject(
            definition.SubjectKind,
            null,
            definition.SubjectKind == Subject.OrganisationKind ? place : null,
            ""
        );
        // The form depends on the member. Until the member is chosen, the fields are shown as defined.
        if (definition.SubjectKind == Subject.Member)
            return FieldViews.Build(intake.Fields, FormSources.None, context);
        if (
            await dryRuns.OfferAtStartAsync(definition.Id, place, subject, Actors.FromViewer(viewer, place, context))
            is not { } offer
        )
            return [];
        var sources = new FormSources(
            offer.Prefill,
            demo.On ? offer.Examples : null,
            path =>
                offer.Options.TryGetValue(path, out var options)
                    ? [.. options.Select(option => new OptionView(option.Id, context.Say(option.Label)))]
                    : [],
            field => !offer.NotAsked.Contains(field.Id)
        );
        return FieldViews.Build(intake.Fields, sources, context);
    }

    /// <summary>The first human step that a new case reaches.</summary>
    private static HumanStep? FirstHumanStep(Definition definition)
    {
        var seen = new HashSet<string>();
        var queue = new Queue<string>([definition.First]);
        while (queue.TryDequeue(out var node))
        {
            if (!seen.Add(node))
                continue;
            if (definition.Nodes.GetValueOrDefault(node) is HumanStep step)
                return step;
            foreach (var line in definition.Lines.Where(line => line.From == node))
                queue.Enqueue(line.To);
        }
        return null;
    }
}
