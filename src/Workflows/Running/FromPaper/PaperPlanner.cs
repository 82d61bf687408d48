using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Steps;

namespace Procedures.Running;

/// <summary>
/// Tries the typed steps one after the other. A step that is still wrong or empty is passed as if it had its outcome, so that one page can
/// ask for the later steps too.
/// </summary>
internal sealed class PaperPlanner(Definition definition, Facts facts, Actor by, PaperEntry entry, Instant now)
{
    /// <summary>In place of an outcome: the step computes it.</summary>
    private const string Counted = "counted";

    private readonly List<PaperStep> steps = [];
    private readonly List<DossierLine> papers = [];

    public PaperPlan Plan(CaseState start)
    {
        var state = start;
        while (state is not null && steps.All(step => step.Item.Step != entry.Until) && NextWorkItem(state) is { } item)
            state = TryStep(state, item);
        return new([.. steps.Select(WithNotice)], [.. papers.DistinctBy(paper => paper.Code)]);
    }

    private Run RunOn(CaseState state) => new(state, definition, facts, by, now);

    /// <summary>Follows one parallel path to its end before it begins the next.</summary>
    private WorkItem? NextWorkItem(CaseState state)
    {
        var waitedBefore = steps.LastOrDefault()?.Case.WorkItems;
        return state
            .WorkItems.Values.Where(item =>
                steps.All(step => step.Item.Step != item.Step) && RunOn(state).PaperEntries.MayEnter(item)
            )
            .OrderBy(item => waitedBefore?.ContainsKey(item.Id) == true)
            .ThenBy(item => item.Id)
            .FirstOrDefault();
    }

    /// <returns>the case after the step; null if nothing can follow it</returns>
    private CaseState? TryStep(CaseState state, WorkItem item)
    {
        var run = RunOn(state);
        var step = PaperForms.AdaptStep(definition.Step(item.Step), definition);
        var typed = entry.Forms.Property(step.Id) is { ValueKind: JsonValueKind.Object } given ? given : CaseJson.Empty;
        var initial = InitialValues(run, step, item);
        var form = FormFields.Overlay(initial, typed);
        var offer = run.Offers.Offer(item, form, step);
        var outcomes = offer.Outcomes.Select(offered => offered.Outcome).Where(PaperEntryRights.Allows).ToArray();
        if (outcomes.Length == 0 && !step.IsComputed)
            return null;
        var authors = run.PaperEntries.AuthorsOf(item, run.EventDateOf(step, form));
        var outcome = outcomes.FirstOrDefault(option => option.Id == Value.TextAt(typed, PaperEntry.Outcome))
            ?? outcomes.FirstOrDefault();
        var isDone = Value.TextAt(typed, PaperEntry.Outcome) != PaperEntry.NotDone;
        var doneBy = Value.GetValue(typed, PaperEntry.DoneBy).Whole ?? authors.FirstOrDefault()?.Person.Value;
        var answers = new JsonObject
        {
            [PaperEntry.DoneBy] = doneBy,
            [PaperEntry.Outcome] = isDone ? outcome?.Id ?? Counted : PaperEntry.NotDone,
        };
        form = FormFields.Overlay(FillSingleOptions(form, step, offer), JsonSerializer.SerializeToElement(answers));
        var isParallel = state.WorkItems.Count > 1;
        var planned = new PaperStep(
            state,
            item,
            AdaptOffer(offer, initial, authors, outcomes, isParallel),
            form,
            Command: null
        );
        if (!isDone)
        {
            steps.Add(planned);
            return state;
        }
        outcome ??= step.Outcomes[0];
        var needed = PapersNeeded(run, step, outcome, form);
        var command = CommandOf(item, outcome, form, needed, doneBy);
        var decision = Engine.Decide(state, definition, facts, command, now);
        if (decision is Needs needs)
            throw new FactMissing(needs.Keys);
        var after = decision is Accepted accepted
            ? accepted.State
            : AdvanceDespiteErrors(state, item, step, outcome, command);
        if (after is { IsClosed: true })
            return null;
        papers.AddRange(needed);
        steps.Add(
            planned with
            {
                Command = command,
                Refusal = (decision as Refused)?.Refusal ?? RefusalToGoOn(item, after),
                Result = (decision as Accepted)?.Answer.Explanation,
            }
        );
        return after;
    }

    /// <summary>A count that waits for its second person ends the entry.</summary>
    private Refusal? RefusalToGoOn(WorkItem item, CaseState? after)
    {
        var isWaiting = after?.WorkItems.GetValueOrDefault(item.Id)?.Pending is not null;
        if (!isWaiting || (entry.Until ?? item.Step) == item.Step)
            return null;
        return Refusal.ForField(
            Confirmations.SecondPerson,
            PaperEntryRights.NotFromPaper.Code,
            new(
                "Người này có tài khoản nên sẽ xác nhận trong hệ thống. Đề nghị đổi bước cuối thành bước này, rồi nhập tiếp sau khi có xác nhận.",
                "This person has an account, and will confirm in the system. Make this the last step, and enter the rest after they have confirmed."
            )
        );
    }

    private static JsonElement InitialValues(Run run, HumanStep step, WorkItem item)
    {
        var values = run.Offers.DefaultValues(step);
        Offers.Overlay(values, item.Prefill ?? CaseJson.Empty, step);
        return CarriedRows.Restore(step.Fields, JsonSerializer.SerializeToElement(values), run.Values());
    }

    /// <summary>A row that must refer to an earlier row needs no answer if there is only one.</summary>
    private static JsonElement FillSingleOptions(JsonElement form, HumanStep step, Offer offer)
    {
        var filled = JsonObject.Create(form)!;
        foreach (var list in step.Fields)
        foreach (var column in list.Fields.Where(column => column is { Type: FieldType.Choice, Required: true }))
        {
            if (offer.Options.GetValueOrDefault($"{list.Id}.{column.Id}", []) is not [var only])
                continue;
            foreach (var row in (filled[list.Id] as JsonArray ?? []).OfType<JsonObject>().Where(row => row.Count > 0))
                row[column.Id] ??= only.Id;
        }
        return JsonSerializer.SerializeToElement(filled);
    }

    private Offer AdaptOffer(
        Offer offer,
        JsonElement initial,
        PaperAuthor[] authors,
        Outcome[] outcomes,
        bool isParallel
    )
    {
        var author = new Field(PaperEntry.DoneBy, FieldType.Member, new("Người đã làm", "Done by")) { Required = true };
        IEnumerable<FieldOption> results =
            outcomes.Length > 0
                ? outcomes.Select(option => new FieldOption(option.Id, option.Label))
                : [new(Counted, new("Đã làm", "Done"))];
        var outcome = new Field(PaperEntry.Outcome, FieldType.Choice, new("Kết quả", "Outcome"))
        {
            Required = true,
            Options =
            [
                .. results,
                .. isParallel ? (FieldOption[])[new(PaperEntry.NotDone, new("Chưa làm", "Not done yet"))] : [],
            ],
        };
        var people = authors.Select(person => new FieldOption(
            $"{person.Person}",
            new($"{person.Name}, {facts.Organisations.Roles.NameOf(person.Role)}")
        ));
        var stepFields = offer.Step!.Fields.Select(field =>
            field.Id == PaperConfirmation.Id ? PaperConfirmation.PaperEntryField : field
        );
        return offer with
        {
            Step = offer.Step with
            {
                Fields = [author with { OptionsFrom = PaperEntry.DoneBy }, .. stepFields, outcome],
            },
            Options = offer.Options.SetItem(PaperEntry.DoneBy, [.. people]),
            Prefill = initial,
            NotAsked = offer.NotAsked.Remove(PaperConfirmation.Id),
            AsLastMeeting = CaseJson.Empty,
            LikelyDays = offer.LikelyDays.Clear(),
            Meeting = null,
        };
    }

    private DossierLine[] PapersNeeded(Run run, HumanStep step, Outcome outcome, JsonElement form) =>
        [
            .. from required in step.Dossier
            where required.Outcomes.Contains(outcome.Id) || IsRecordOf(step, outcome, required.Code)
            where !definition.CreatesPaper(step, outcome.Id, required.Code)
            where run.State.Dossier.GetValueOrDefault(required.Code)?.State != DossierState.Checked
            let line = definition.DossierLine(required.Code)
            where line is not null && line.When?.Holds(run.Values(step, form, outcome.Id)) != false
            select line,
        ];

    /// <summary>Whether the paper records the step, as minutes do. A step that was done on paper is entered from it.</summary>
    private bool IsRecordOf(HumanStep step, Outcome outcome, string code) =>
        definition.Papers.Any(paper => paper.Code == code && paper.IsOf(step.Id, outcome.Id));

    private CompleteWorkItem CommandOf(
        WorkItem item,
        Outcome outcome,
        JsonElement form,
        DossierLine[] needed,
        int? doneBy
    )
    {
        var ticks = needed
            .Where(_ => entry.ArePapersChecked)
            .ToImmutableSortedDictionary(
                line => line.Code,
                _ => new DossierTick(DossierState.Checked, null, null, null, null)
            );
        return CompleteWorkItem.Create(item.Id, outcome.Computed ? null : outcome.Id, form, by) with
        {
            Dossier = ticks,
            FromPaper = new(item.Step, doneBy is { } person ? new PersonId(person) : null),
        };
    }

    /// <summary>Moves the case on with the valid part of the form. The result only shows which steps follow, and is never stored.</summary>
    private CaseState? AdvanceDespiteErrors(
        CaseState state,
        WorkItem item,
        HumanStep step,
        Outcome outcome,
        CompleteWorkItem command
    )
    {
        var run = RunOn(state);
        var context = new StepContext(run, step with { Effects = [] }, item) { Typed = command.Data };
        try
        {
            var data = run.FormChecks.ReadForm(context.Step, outcome, command, context.On, out _);
            run.Completion.Write(item, context with { Typed = data }, new Settled(outcome.Id), command, data, how: "");
            return run.Accept(new Answer(outcome.Id, null)).State;
        }
        catch (Exception failure) when (failure is RefusedException or RuleFaultException)
        {
            return null;
        }
    }

    private PaperStep WithNotice(PaperStep step)
    {
        if (step.Command is not { FromPaper: { } origin } command)
            return step;
        ImmutableArray<string> stepsOfAuthor =
        [
            .. steps
                .Where(other => other.Command?.FromPaper!.DoneBy == origin.DoneBy && other.Command is not null)
                .Select(other => other.Item.Step),
        ];
        return stepsOfAuthor[^1] == origin.Step
            ? step with
            {
                Command = command with { FromPaper = origin with { Reported = stepsOfAuthor } },
            }
            : step;
    }
}
