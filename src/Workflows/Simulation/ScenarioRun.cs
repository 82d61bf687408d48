using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Rules;
using Procedures.Running;
using static Procedures.Simulation.FailureSentences;

namespace Procedures.Simulation;

/// <summary>Runs one variant of a scenario in a province of its own. See docs/reference/scenario-format.md.</summary>
public sealed partial class ScenarioRun
{
    /// <summary>How many steps one "go" command may complete before it counts as an endless loop.</summary>
    private const int MaxStepsToGo = 200;

    private readonly Scenario scenario;
    private readonly ScenarioSetting setting;
    private readonly ScenarioSubject subject;
    private readonly Definition? definitionUnderTest;
    private ScenarioComparison compare;
    private List<ScenarioFailure> failures = [];
    private List<SimulatedCase> opened = [];
    private List<ScenarioMoment> moments = [];
    private readonly bool isAboutOrganisation;
    private readonly string opener;

    /// <summary>The organisation that the case is about, if its subject is an organisation.</summary>
    private readonly OrganisationId subjectOrganisation;
    private int stepNumber;
    private SimulatedCase? current;
    private Decision? decision;
    private ImmutableArray<MovedDeadline> moved = [];

    private ScenarioRun(
        Scenario scenario,
        ScenarioCase variant,
        ScenarioSetting setting,
        IEnumerable<Definition> definitions,
        bool checksReplay,
        CancellationToken cancel
    )
    {
        this.scenario = scenario;
        this.setting = setting;
        subject = variant.Given.Subject ?? new ScenarioSubject();
        Definition[] allDefinitions = [.. definitions];
        definitionUnderTest = allDefinitions.FirstOrDefault(definition => definition.Id == scenario.Procedure);
        isAboutOrganisation = definitionUnderTest?.SubjectKind == Subject.OrganisationKind;
        opener = OpenerOf(setting.Earlier ?? definitionUnderTest);
        Province = new SimulatedProvince(
            setting.Scene,
            allDefinitions.Select(definition => definition.Id == setting.Earlier?.Id ? setting.Earlier : definition),
            Instant.StartOf(variant.Given.Clock) + TimeSpan.FromHours(8),
            cancel
        )
        {
            ChecksReplay = checksReplay,
        };
        compare = new(Province, Fail);
        var isOnlyForProvince = definitionUnderTest?.Start.For is [OrganisationTypes.Province];
        var named = subject.Organisation ?? (isOnlyForProvince ? Places.Province : null);
        subjectOrganisation = named is { } place
            ? Place(place) ?? throw new FormatException($"“{place}” is not a place in the scene")
            : setting.Cell;
        Province.Recurring = (scenario.Procedure, subjectOrganisation);
        foreach (var record in variant.Given.Records ?? [])
            AddRecord(record);
    }

    /// <summary>The province at the end of the scenario.</summary>
    public SimulatedProvince Province { get; private set; }
    public IReadOnlyList<ScenarioFailure> Failures => failures;

    /// <summary>The first failure. Within one step, a refused command comes before the expectations that failed because of it.</summary>
    public ScenarioFailure? Cause => failures.MinBy(failure => (failure.Step, failure.Change is not null));

    /// <summary>The case that the last step was about; null before one is opened.</summary>
    public SimulatedCase? Case => current;

    /// <summary>The state of the case after each step.</summary>
    public IReadOnlyList<ScenarioMoment> Moments => moments;

    /// <summary>The refusal of the last step, whether the scenario expected it or not. Null if that step was not refused.</summary>
    public Refusal? Refusal => decision is Refused refused ? refused.Refusal : null;

    /// <summary>Runs the scenario in the built-in scene, to its end or to the first step that cannot be done.</summary>
    /// <exception cref="FormatException">The scenario uses a real cell, which only a host knows.</exception>
    public static ScenarioRun Run(
        Scenario scenario,
        ScenarioCase variant,
        SimulationTables tables,
        IEnumerable<Definition> definitions
    ) =>
        variant.Given.Unit is { } unit
            ? throw new FormatException($"a scenario for the real cell {unit} can only run on a server")
            : Run(
                scenario,
                variant,
                ScenarioSetting.Create(variant.Given.Scene ?? new(), variant.Given.Subject ?? new(), tables),
                definitions
            );

    /// <summary>Runs the scenario in the given setting.</summary>
    /// <param name="checksReplay">compares the replay of every entry with the state: for tests of the engine</param>
    /// <exception cref="MissingPeopleException">The setting lacks a person whom the scenario needs.</exception>
    public static ScenarioRun Run(
        Scenario scenario,
        ScenarioCase variant,
        ScenarioSetting setting,
        IEnumerable<Definition> definitions,
        bool checksReplay = true,
        CancellationToken cancel = default
    )
    {
        var run = new ScenarioRun(scenario, variant, setting, definitions, checksReplay, cancel);
        foreach (var step in variant.Steps)
        {
            cancel.ThrowIfCancellationRequested();
            run.stepNumber++;
            var canContinue = run.Play(step);
            run.moments.Add(ScenarioMoment.From(run.stepNumber, run));
            if (canContinue)
                continue;
            if (!run.waitedInVain)
                return run;
            var beforeWait = variant with { Steps = variant.Steps[..(run.stepNumber - 1)] };
            return run.BeforeWaiting(Run(scenario, beforeWait, setting, definitions, checksReplay, cancel));
        }
        return run;
    }

    /// <summary>Plays one more step in a copy of this run. The copy has only that step's failures, and no moments.</summary>
    internal ScenarioRun After(ScenarioStep step)
    {
        var copy = (ScenarioRun)MemberwiseClone();
        copy.Province = Province.Copy();
        copy.current = copy.Province.Cases.FirstOrDefault(@case => @case.Id == current?.Id);
        copy.compare = new(copy.Province, copy.Fail);
        copy.failures = [];
        copy.opened = [];
        copy.moments = [];
        copy.stepNumber++;
        try
        {
            copy.Play(step);
        }
        catch (RuleFaultException fault)
        {
            copy.Fail(fault.Sentence.En, fault.Sentence.Vi);
        }
        return copy;
    }

    private bool Play(ScenarioStep step)
    {
        var before = failures.Count;
        decision = null;
        moved = [];
        waitedInVain = false;
        opened.Clear();
        try
        {
            if (step.At is { } day)
                opened.AddRange(Province.AdvanceTo(day).Opened);
            if (opened.LastOrDefault() is { } newCase)
                current = newCase;
            if (step is { Do: not "open", Case: { } procedure })
                current = Province.Cases.LastOrDefault(@case => @case.State.Procedure == procedure)
                    ?? throw new InvalidOperationException($"There is no case of {procedure}.");
            if (step is { Do: not "open", Period: { } period })
                current = Province.Cases.LastOrDefault(@case => @case.State.Occasion?.Period?.Id == period)
                    ?? throw new InvalidOperationException($"There is no case for {period}.");
            RunCommand(step);
            if (step.Expect is { } expected)
                Check(expected, step.Step);
        }
        // A scenario is user input. If it names something that does not exist, report a failure instead of throwing.
        catch (Exception exception)
            when (exception
                    is InvalidOperationException
                        or ArgumentException
                        or KeyNotFoundException
                        or FormatException
                        or JsonException
            )
        {
            Fail($"{step.Do} {step.Step ?? step.To}: {exception.Message}", WhyNotDone(step, exception.Message));
            return false;
        }
        // After an unexpected refusal, the rest of the scenario cannot run.
        if (decision is Refused refused && step.Expect?.Refused is null)
        {
            Fail(
                $"{step.Do} {step.Step ?? step.To} was refused: {Describe(refused.Refusal)}",
                Names.Refused(step.Step, refused.Refusal)
            );
            return false;
        }
        return failures.Count == before || step.Do is null || decision is Accepted;
    }

    private void Fail(string sentence, string vietnamese, ExpectationChange? change = null) =>
        failures.Add(
            new ScenarioFailure(stepNumber, sentence) { Explanation = new(vietnamese, sentence), Change = change }
        );

    private void FailRefusal(string sentence, string vietnamese) =>
        failures.Add(
            new(stepNumber, sentence) { Explanation = new(vietnamese, sentence), QuotesExpectedRefusal = true }
        );

    private ScenarioNames Names => new(current);

    private string WhyNotDone(ScenarioStep step, string cause)
    {
        if (step is not { Do: "go", To: { } goal } || current is null)
            return $"Không thực hiện được như đã ghi ({cause})";
        var refusal = Refusal is null ? "" : $" {ScenarioNames.RefusalText(Refusal)}";
        return $"Hồ sơ không đi tới {Names.Step(goal)}. {Names.CurrentPosition}{refusal}";
    }

    private SimulatedCase Current => current ?? throw new InvalidOperationException("No case is open yet.");

    private void RunCommand(ScenarioStep step)
    {
        switch (step.Do)
        {
            case null:
                break;
            case "open":
                Open(step);
                break;
            case "complete":
                decision = Province.Complete(
                    Current,
                    step.Step!,
                    BuildWork(step.Outcome, step.Data, step.ShortForm, step),
                    ActorOf(step)
                );
                break;
            case "go":
                Go(step);
                break;
            case "wait":
                Wait(step);
                break;
            case "calendar":
                ChangeCalendar(step);
                break;
            case "migrate":
                decision = Province.Migrate(
                    Current,
                    definitionUnderTest!,
                    step.Mapping ?? ImmutableSortedDictionary<string, string>.Empty
                );
                break;
            case "receive":
                var newcomer = Province.Register.NewPerson();
                var receivedOn = step.On ?? Province.Today;
                Province.Register.Add(SceneTree.OfficialRow(newcomer, setting.Cell, receivedOn, Province.Now));
                break;
            default:
                decision = Province.Handle(Current, CommandOf(step));
                break;
        }
    }

    private void Open(ScenarioStep step)
    {
        var procedure = step.Case ?? scenario.Procedure;
        var other = step.Case is null ? null : Province.DefinitionOf(step.Case);
        var ofOrganisation = other is null ? isAboutOrganisation : other.SubjectKind == Subject.OrganisationKind;
        var caseSubject =
            ofOrganisation ? new Subject(Subject.OrganisationKind, null, subjectOrganisation, "")
            : setting.Subject is { } member ? new Subject(Subject.Member, member, null, "")
            : new Subject(Subject.Applicant, null, null, subject.Name ?? "Người xin vào Đảng 001")
            {
                Facts = new SubjectFacts { BirthDate = subject.BirthDate },
            };
        var found = Province.Open(
            procedure,
            ofOrganisation ? subjectOrganisation : setting.Cell,
            caseSubject,
            ActorOf(step) ?? HolderOfPost(other is null ? opener : OpenerOf(other)),
            step.Data is { } data ? JsonSerializer.SerializeToElement(ResolveNames(data)) : null,
            period: step.Period
        );
        decision = found.Decision;
        if (found.Case is { } newCase)
            current = newCase;
    }

    private void Go(ScenarioStep step)
    {
        if (step.To is { } target && !Current.Definition.Nodes.ContainsKey(target))
            throw new InvalidOperationException($"the procedure has no step “{target}”");
        for (var done = 0; done < MaxStepsToGo; done++)
        {
            if (
                Current.State.IsClosed
                && Current.Events.OfType<TokenPlaced>().Any(placed => placed.Token.Node == step.To)
            )
                return;
            var next = Current
                .State.WorkItems.Values.Where(item => item.Step != step.To)
                .OrderBy(item => item.Id)
                .FirstOrDefault();
            if (next is null)
            {
                if (Current.WorkItemOf(step.To!) is not null)
                    return;
                if (step.Until is "task" && TryPassWait())
                    continue;
                var state = Current.State;
                var positions = string.Join(", ", state.Tokens.Values.Select(PositionOf));
                throw new InvalidOperationException($"is waiting at {positions} ({state.Status} {state.Outcome})");
            }
            var work = BuildWork(
                step.Outcomes?.GetValueOrDefault(next.Step),
                GetData(step.With, next.Step),
                GetData(step.Votes, next.Step),
                null
            );
            decision = Province.Complete(Current, next.Step, work);
            if (decision is Refused refused)
                throw new InvalidOperationException($"{next.Step} was refused: {Describe(refused.Refusal)}");
        }
        throw new InvalidOperationException("never ends");
    }

    private static JsonElement? GetData(ImmutableSortedDictionary<string, JsonElement>? given, string step) =>
        given is not null && given.TryGetValue(step, out var found) ? found : null;

    private ExampleWork BuildWork(string? outcome, JsonElement? data, JsonElement? shortForm, ScenarioStep? step) =>
        new()
        {
            Outcome = outcome,
            Data = data is { } given ? ResolveNames(given).AsObject() : null,
            Told = shortForm is { } counts ? ResolveNames(counts).AsObject() : null,
            Comment = step?.Comment,
            ReturnTo = step?.ReturnTo,
            RequiredOnly = step?.RequiredOnly ?? false,
            FromExamples = step?.Example ?? true,
            Dossier = step?.Dossier is { } lines
                ? lines
                    .EnumerateObject()
                    .ToImmutableSortedDictionary(line => line.Name, line => ScenarioStep.ReadTick(line.Value))
                : ImmutableSortedDictionary<string, DossierTick>.Empty,
        };

    private Command CommandOf(ScenarioStep step)
    {
        var reason = step.Reason ?? ExampleWork.SampleReason;
        var on = step.On ?? Province.Today;
        var data = step.Data is { } given ? JsonSerializer.SerializeToElement(ResolveNames(given)) : (JsonElement?)null;
        var usualPost = step.Do == "extend" ? "committee-secretary@decider" : "cell-secretary@cell";
        var by = ActorOf(step) ?? WhoRaises(step) ?? HolderOfPost(usualPost);
        return step.Do switch
        {
            "tick" => new TickDossier(
                step.Code!,
                new DossierTick(step.State ?? DossierState.Checked, step.PaperDate, null, null, null)
            )
            {
                By = by,
            },
            "extend" => new ExtendDeadline(Current.DeadlineOf(step.Deadline!)?.Id ?? 0, step.WorkingDays, reason)
            {
                By = by,
            },
            "suspend" => new Suspend(reason, on) { By = by },
            "resume" => new Resume(reason, on) { By = by },
            "reopen" => new Reopen { By = by },
            "withdraw" => new Withdraw(reason, on) { By = by, Data = data },
            "move" => new MoveCase(Place(step.Organisation!) ?? default, reason, on) { By = by, Data = data },
            "event" => new RaiseInterrupt(step.Interrupt!, reason, on) { By = by, Data = data },
            "take-back" => new TakeBack(Current.State.Last?.WorkItem ?? 0)
            {
                By = step.By is null && Current.State.Last is { } last ? new Actor(last.By, "") : by,
            },
            _ => throw new InvalidOperationException($"There is no step “{step.Do}”."),
        };
    }

    /// <summary>Returns the first person whom an interrupt names, unless any handler may raise it. Null for other steps.</summary>
    private Actor? WhoRaises(ScenarioStep step) =>
        Current.Definition.Interrupts.FirstOrDefault(interrupt =>
            interrupt.Command == step.Do && (step.Interrupt is null || interrupt.Id == step.Interrupt)
        )
            is { IsForAnyHandler: false } reserved
        && Province.Evaluate(Current, run => run.Routing.Assignees(reserved.Who).FirstOrDefault()) is { } named
            ? new Actor(named.Person, named.Name, named.Role, named.Organisation)
            : null;

    private void ChangeCalendar(ScenarioStep step)
    {
        var calendar = step.ApplyToCalendar(Province.Calendar);
        moved = Province.PreviewRecount(calendar);
        Province.Recount(calendar, step.Reason ?? "Lịch làm việc thay đổi");
    }

    private Actor? ActorOf(ScenarioStep step) => step.By is { } post ? HolderOfPost(post) : null;

    /// <summary>
    /// Returns the default opener of a case: the cell's secretary or, if that post may not open it, the first post that the workflow names.
    /// </summary>
    private static string OpenerOf(Definition? procedure) =>
        procedure?.Start.Who is { IsDefaultOrEmpty: false } openers
        && openers.All(who => who.Role != Roles.CellSecretary)
        && openers.FirstOrDefault(who => who.Role is not null) is { } first
            ? $"{first.Role}@{first.Of ?? Places.Cell}"
            : $"{Roles.CellSecretary}@{Places.Cell}";

    /// <summary>Returns today's holder of a post, which is given as role@place.</summary>
    private Actor HolderOfPost(string post)
    {
        if (post is ['@', .. var alias])
        {
            var person = new PersonId(IdOf(alias));
            var isById = alias.StartsWith("person-", StringComparison.Ordinal);
            var name = isById ? Province.Organisations.NameOf(person) : null;
            return new Actor(person, name ?? post);
        }
        var parts = post.Split('@');
        var place = parts is [_, var of] ? PlaceOfPost(parts[0], of) : null;
        if (place is null)
            throw new InvalidOperationException($"“{post}” is not a post in the scene.");
        var holder = Province.Organisations.Holders(parts[0], place.Value, Province.Today).FirstOrDefault()
            ?? throw new InvalidOperationException($"Nobody holds {post}.");
        var isAdministrator = holder.Role == Roles.Administrator;
        return new Actor(holder.Person, holder.Name, holder.Role, holder.Organisation, isAdministrator);
    }

    private OrganisationId? PlaceOfPost(string role, string of) =>
        of == Places.Grassroots && Place(of) is { } grassroots && Province.Organisations.Roles.IsInspection(role)
            ? Province.Organisations.CommissionOf(grassroots, Province.Today)
            : Place(of);

    private OrganisationId? Place(string of) =>
        of switch
        {
            _ when setting.Places.TryGetValue(of, out var named) => named,
            _ when NumberAfter("organisation-", of) is { } id && Province.Organisations.Find(new(id)) is { } real =>
                real.Id,
            Places.Decider => Competent.Decider,
            Places.Proposer => Competent.Proposer,
            _ => Province.Organisations.Place(of, Home, Province.Today),
        };

    private Competence Competent =>
        Province.CompetentIn(scenario.Procedure, Home, current?.State.EventDate ?? Province.Today);

    private OrganisationId Home =>
        current?.State.Organisation ?? (subjectOrganisation == default ? setting.Cell : subjectOrganisation);

    /// <summary>Replaces "@helper", "@official-5" and "@cell" in the data with ids.</summary>
    private JsonNode ResolveNames(JsonElement data) =>
        data.ValueKind switch
        {
            JsonValueKind.Object => new JsonObject(
                data.EnumerateObject()
                    .Select(property =>
                        KeyValuePair.Create(
                            property.Name,
                            property.Value.ValueKind == JsonValueKind.Null
                                ? null
                                : (JsonNode?)ResolveNames(property.Value)
                        )
                    )
            ),
            JsonValueKind.Array => new JsonArray([.. data.EnumerateArray().Select(ResolveNames)]),
            JsonValueKind.String when data.GetString() is ['@', .. var name] => JsonValue.Create(IdOf(name)),
            _ => JsonNode.Parse(data.GetRawText())!,
        };

    private int IdOf(string name)
    {
        if (name == "helper")
            return (setting.Helper ?? throw new InvalidOperationException("The scene has no mentor.")).Value;
        if (NumberAfter("person-", name) is { } person)
            return person;
        if (NumberAfter("official-", name) is { } official)
            return official >= 1 && official <= setting.Officials.Length
                ? setting.Officials[official - 1].Value
                : throw new InvalidOperationException($"The cell has no full member number {official}.");
        return (Place(name) ?? throw new InvalidOperationException($"“@{name}” is not a place in the scene.")).Value;
    }

    private static int? NumberAfter(string prefix, string name) =>
        name.StartsWith(prefix, StringComparison.Ordinal)
        && int.TryParse(name[prefix.Length..], NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
