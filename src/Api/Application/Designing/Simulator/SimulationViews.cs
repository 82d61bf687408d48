using Procedures.Api.Application.Cases;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Cases.WorkItems;
using Procedures.Api.Application.Papers.Printing;
using Procedures.Api.Application.Reminders.Mail;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;
using Procedures.Simulation;
using Procedures.Steps;

namespace Procedures.Api.Application.Designing.Simulator;

/// <summary>Shows a finished simulation in the views in which officials see a case. Has no side effects.</summary>
public sealed class SimulationViews(
    ScenarioRun run,
    Definition definition,
    IReadOnlyDictionary<PersonId, string> userNames,
    Viewer administrator,
    Language language,
    MailLinks addresses,
    ReferenceData current,
    TemplateCatalogue catalogue
)
{
    private readonly Dictionary<PersonId, string> memberNames = run
        .Province.Register.Persons.Select(person =>
            run.Province.Register.Member(person, run.Province.Today, run.Province.Now)
        )
        .OfType<MemberRecord>()
        .ToDictionary(member => member.Id, member => member.Name);

    private SimulatedProvince Province => run.Province;

    public SimulationView Build(IEnumerable<DefinitionProblem> problems)
    {
        var context = ContextOf(administrator);
        var @case = run.Case;
        return new SimulationView
        {
            Now = Province.Now.InVietnam,
            Case = @case is null ? null : Case(@case, context),
            WorkItems =
                @case is null || @case.Definition.Id != definition.Id
                    ? []
                    : [.. @case.State.WorkItems.Values.Select(item => WorkItem(@case, item))],
            Mails =
            [
                .. Province.Mails.SelectMany(Mails),
                .. Province.Cases.SelectMany(simulatedCase => SimulatedMessages.List(simulatedCase, language)),
            ],
            Papers = @case is null ? [] : Papers(@case, context),
            History = @case is null ? [] : HistoryOf(@case, context),
            Deadlines = @case is null ? [] : DeadlinesOf(@case, context),
            Interrupts = @case is null ? [] : InterruptsOf(@case, context),
            Path = @case is null
                ? []
                :
                [
                    .. @case
                        .Events.OfType<WorkItemCompleted>()
                        .Select(done => new PassedView(done.Step, done.Outcome, done.On)),
                ],
            Tokens = @case is null
                ? []
                : [.. @case.State.Tokens.Values.Select(token => new TokenView(token.Node, token.Fault))],
            Coverage = CoverageOf(
                Coverage.Compute(
                    definition,
                    Province
                        .Cases.Where(simulatedCase => simulatedCase.Definition == definition)
                        .SelectMany(simulatedCase => simulatedCase.Events)
                )
            ),
            Refused = RefusalView(context),
            Problems = [.. problems.Select(CheckView.From)],
        };
    }

    private SimulatedLineView[] HistoryOf(SimulatedCase @case, ViewContext context) =>
        [
            .. History
                .Build(
                    @case.Entries,
                    @case.Definition,
                    version => version == definition.VersionId ? definition : current.Definitions.Find(version),
                    context
                )
                .Entries.SelectMany(entry =>
                    entry.Lines.Select(line => new SimulatedLineView(
                        entry.On,
                        entry.By,
                        line.Sentence,
                        line.Note,
                        line.Step
                    ))
                ),
        ];

    private static DeadlineView[] DeadlinesOf(SimulatedCase @case, ViewContext context) =>
        [
            .. @case
                .State.Deadlines.Values.Where(deadline => deadline.Reminder is null)
                .Select(deadline => DeadlineViews.Build(deadline, @case.State, @case.Definition, context))
                .OrderBy(deadline => deadline.Due),
        ];

    private SimulatedInterruptView[] InterruptsOf(SimulatedCase @case, ViewContext context) =>
        [
            .. Province
                .Interrupts(@case)
                .Select(interrupt => new SimulatedInterruptView(
                    interrupt.Id,
                    interrupt.Command,
                    context.Say(interrupt.Name),
                    interrupt.Consequence is { } words ? context.Say(words) : null,
                    FieldViews.Build(interrupt.Fields, FormSources.None, context)
                )),
        ];

    public static CoverageView CoverageOf(Coverage coverage) => new(coverage.Nodes, coverage.Ports);

    /// <summary>Creates the view context of this viewer inside the simulation.</summary>
    private ViewContext ContextOf(Viewer viewer) =>
        SimulatedPapers.ContextIn(Province, viewer, language) with
        {
            UserNames = userNames,
            Members = memberNames,
        };

    private Viewer ViewerOf(Assignee assignee) =>
        Viewer.Create(
            "",
            assignee.Person,
            userNames.GetValueOrDefault(assignee.Person, ""),
            assignee.Name,
            Province.Organisations,
            Province.Today
        );

    private static SimulatedCaseView Case(SimulatedCase @case, ViewContext context)
    {
        var state = @case.State;
        var waiting = state
            .WorkItems.Values.Select(item => item.Step)
            .Concat(
                state
                    .Tokens.Values.Where(token => @case.Definition[token.Node] is { Holds: true } and not HumanStep)
                    .Select(token => token.Node)
            );
        return new(
            state.Number,
            CaseViews.Title(state, @case.Definition, context),
            context.Organisation(state.Organisation),
            CaseLabels.Id(state.Status),
            CaseLabels.State(state.Status, context),
            state.Outcome,
            CaseLabels.Outcome(state, @case.Definition, context),
            [.. waiting.Select(step => CaseLabels.Step(step, @case.Definition, context))],
            CaseViews.Faults(state, @case.Definition, context)
        );
    }

    private SimulatedWorkItemView WorkItem(SimulatedCase @case, WorkItem item)
    {
        var firstAssignee = item.Assignees.FirstOrDefault(assignee =>
            item.ClaimedBy is null || assignee.Person == item.ClaimedBy
        );
        var viewer = firstAssignee is null ? administrator : ViewerOf(firstAssignee);
        var offer = Province.PreviewTask(
            @case,
            item.Id,
            firstAssignee is null ? Actor.Clock : SimulatedProvince.ActorOf(firstAssignee)
        );
        var view = WorkItemViews.Build(
            @case.State,
            item,
            @case.Definition,
            offer,
            null,
            withExamples: true,
            @case.Definition.SecretSteps().Except([item.Step]),
            ContextOf(viewer)
        );
        var examples =
            offer.Examples.ValueKind == JsonValueKind.Object
                ? offer.Examples.EnumerateObject().ToDictionary(field => field.Name, field => field.Value)
                : [];
        return new(
            view.Id,
            item.Step,
            view.Step.Name,
            view.Step.Kind,
            view.Why,
            view.Assignees,
            view.Returned,
            view.Instructions,
            view.Basis,
            view.Form,
            view.Dossier,
            view.Outcomes,
            view.BindingDeadline,
            view.Vote,
            examples
        )
        {
            Sheet = view.Sheet,
            FindsOutcome = view.FindsOutcome,
            Act = view.Act,
            EndsByItself = SimulatedProvince.EndsByItself(@case, item),
        };
    }

    private IEnumerable<SimulatedMailView> Mails(SimulatedMail mail) =>
        from email in new SimulatedEmails(Province, current, addresses, language).List(mail)
        select new SimulatedMailView(
            mail.On,
            email.To,
            email.Content.ShortSubject,
            email.Content.ToPlainText(),
            mail.Of
        );

    private SimulatedPaperView[] Papers(SimulatedCase @case, ViewContext context)
    {
        var printed = SimulatedPapers
            .List(Province, new Citations(Province.Rules), @case)
            .ToLookup(entry => (entry.Paper.Step, entry.Paper.Number, entry.Paper.Date));
        var issued = @case.State.Papers.Select(paper =>
        {
            var copies = printed[(paper.Step, paper.Number, paper.Date)];
            return Paper(
                paper,
                copies.Select(copy => Print(copy.Paper, copy.Writer)).LastOrDefault(),
                @case.Definition,
                context
            );
        });
        var unnumbered = printed
            .SelectMany(copies => copies)
            .Where(copy => copy.Paper.Number is null)
            .Select(copy => UnnumberedPaper(copy.Paper, Print(copy.Paper, copy.Writer), context));
        return
        [
            .. issued.Concat(unnumbered).OrderBy(paper => @case.State.Written.GetValueOrDefault(paper.Step)?.Number),
        ];

        string Print(CasePaper paper, MergeFieldBuilder builder) =>
            catalogue
                .On(current.Overrides, paper.Date)
                .For(paper.Definition, @case.Definition)
                .Print(paper.Definition.Template, builder.Build());
    }

    /// <summary>A paper that is printed from what a step has recorded, such as minutes.</summary>
    private static SimulatedPaperView UnnumberedPaper(CasePaper paper, string html, ViewContext context) =>
        new(
            paper.Definition.Code,
            context.Say(paper.Definition.Name),
            Number: "",
            paper.Date,
            context.OrganisationName(paper.Issuer),
            paper.Step,
            paper.LapsedOn is not null,
            html
        );

    private static SimulatedPaperView Paper(
        IssuedPaper paper,
        string? html,
        Definition definition,
        ViewContext context
    ) =>
        new(
            paper.Code,
            (definition.Nodes.GetValueOrDefault(paper.Step) as HumanStep)?.Issues?.Name is { } name
                ? context.Say(name)
                : paper.Code,
            paper.Number,
            paper.Date,
            context.OrganisationName(paper.Issuer),
            paper.Step,
            paper.Lapsed,
            html
        );

    private SimulatedRefusalView? RefusalView(ViewContext context)
    {
        var step = run.Moments.Count - 1;
        if (run.Refusal is { } refusal)
            return new(
                step,
                refusal.Code,
                context.Say(refusal.Sentence),
                refusal.Errors.ToDictionary(error => error.Key, error => error.Value.Select(context.Say).ToArray())
            );
        if (run.Cause is not { } failure)
            return null;
        return new(
            failure.Step - 1,
            "not-so",
            context.Say(
                $"Bước {failure.Step} của kịch bản không đúng. {failure.Explanation.Vi}",
                $"Step {failure.Step} of the scenario failed: {failure.Sentence}"
            ),
            ImmutableDictionary<string, string[]>.Empty
        );
    }
}
