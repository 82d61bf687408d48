using Procedures.Steps;

namespace Procedures.Definitions;

/// <summary>
/// Reads one activity from JSON into a node. Each kind reads its own properties. The code that the kinds share is here.
/// </summary>
internal static class StepReader
{
    public static Node Read(Source activity, string id)
    {
        var metadata = activity["metadata"];
        var label = new Text(
            metadata["displayText"].Text is { Length: > 0 } shown ? shown
                : activity["name"].Text is { Length: > 0 } name ? name
                : id,
            activity["en"]["displayText"].Text
        );
        var type = activity["type"].Text ?? "";
        if (StepKinds.Find(type) is { } kind)
        {
            var node = kind.Read(activity with { Inputs = kind.Inputs }, id, label);
            return kind.CanBeSkipped ? node with { OnlyWhen = ReadOnlyWhenCondition(activity) } : node;
        }
        activity["type"]
            .ReportError(
                $"Không có loại bước “{type[(type.LastIndexOf('.') + 1)..]}”.",
                $"Unknown step type “{type}”."
            );
        return new UnknownNode(id, label, type);
    }

    private static Condition? ReadOnlyWhenCondition(Source activity) =>
        activity[StepKind.OnlyWhenInput.Property].Input.Condition
            is { } condition
                and not All { Conditions.IsEmpty: true }
            ? condition
            : null;

    /// <summary>Reads the class of a procedure or a step: "C", or <c>{"is": "C", "until": step, "then": "B"}</c>.</summary>
    internal static Source FindClassSource(Source activity) =>
        activity["class"].Input is { IsObject: true } changes ? changes["is"] : activity["class"].Input;

    /// <summary>Reads the alternatives of a "who" property: a list, or a single entry.</summary>
    public static ImmutableArray<Who> ReadWhoList(Source source) => [.. source.Items.Select(ReadWho)];

    private static Who ReadWho(Source source)
    {
        var who = new Who(
            source["role"].Text,
            source["of"].Text,
            source["person"].Text,
            source["orElse"].IsObject ? ReadWho(source["orElse"]) : null,
            source["when"].Condition
        )
        {
            Members = source["members"].Text,
            Every = source["every"].Flag,
            Under = source["under"].Text,
            Own = source["own"].Flag,
            Part = source["part"].Text,
        };
        if (who is { Role: null, Person: null, Members: null })
            source.ReportError(
                "Cần một chức danh hoặc một người của hồ sơ.",
                "Choose a post or a person from the case."
            );
        return who;
    }

    /// <summary>Reads the properties that every human step has, besides those of its kind.</summary>
    public static T ReadHumanStep<T>(Source activity, T step, StepKind kind)
        where T : HumanStep
    {
        var en = activity["en"];
        var custom = FieldReader.ReadFields(activity["fields"].Input, step.KindFields);
        var parts = FieldReader.AddToParts(step.KindParts, custom);
        return step with
        {
            Who = ReadWhoList(activity["who"].Input),
            Instructions = activity["instructions"].Input.ReadLocalizedText(en["instructions"].Text),
            Basis = activity["basis"].Input.Text,
            Class = DefinitionReader.ReadConfidentiality(FindClassSource(activity)),
            SecretUntil = activity["class"].Input["until"].Text,
            Neutral = activity["neutral"].ReadLocalizedText(),
            Question = activity["question"].Input.ReadLocalizedText(),
            Key = activity["key"].Input.Flag,
            Fields = parts.IsEmpty
                ? FieldReader.WithBuiltIn(step.KindFields, custom)
                : [.. parts.SelectMany(part => part.Fields).DistinctBy(field => field.Id)],
            Parts = parts,
            Dossier =
            [
                .. activity["dossier"]
                    .Input.Items.Select(line =>
                        line.IsObject
                            ? new StepDossierLine(line["code"].RequiredText("code"), line["outcomes"].Texts)
                            : new StepDossierLine(line.Text ?? "", [])
                    ),
            ],
            Outcomes = ReadOutcomes(activity["outcomes"], kind),
            Checks = ReadChecks(activity["checks"].Input),
            EventDate = step.EventDate ?? activity["eventDate"].Input.Text,
            Deadline = DeadlineReader.Read(activity["deadline"].Input),
            Together = SharedSheet.Read(activity["together"].Input),
            Effects = ReadEffects(activity["effects"].Input),
            Foresees = activity["foresees"].Input.Text,
            Reminders = [.. activity["reminders"].Input.Items.Where(item => item.IsObject).Select(ReadReminder)],
        };
    }

    /// <summary>
    /// Returns the outcomes in the file, or the kind's outcomes when it has none. If the kind's outcomes are fixed, they take the properties
    /// that the file gives them (lapse, consequence, labels), and any additional outcome is an error.
    /// </summary>
    private static ImmutableArray<Outcome> ReadOutcomes(Source source, StepKind kind)
    {
        var custom = source.Input.Items.Select(ReadOutcome).ToImmutableArray();
        if (kind.DrawsOutcomes)
            return custom.IsEmpty ? kind.Outcomes : [.. custom.Select(outcome => InheritGoesBack(outcome, kind))];
        foreach (var extra in custom.Where(outcome => kind.Outcomes.All(candidate => candidate.Id != outcome.Id)))
            source.ReportError(
                $"Bước “{kind.Name.Vi}” không có kết quả “{extra.Id}”.",
                $"Steps of type “{kind.Name.En}” have no outcome “{extra.Id}”."
            );
        return
        [
            .. kind.Outcomes.Select(builtIn =>
                custom.FirstOrDefault(outcome => outcome.Id == builtIn.Id) is { } found
                    ? MergeOutcomes(builtIn, found)
                    : builtIn
            ),
        ];
    }

    private static Outcome InheritGoesBack(Outcome outcome, StepKind kind)
    {
        var goesBack = kind.Outcomes.Any(builtIn => builtIn.GoesBack && builtIn.Id == outcome.Id);
        var leavesStep = outcome is { SuspendsUntil: null, ExtendsHost: null };
        return goesBack && leavesStep ? outcome with { GoesBack = true } : outcome;
    }

    private static Outcome MergeOutcomes(Outcome builtIn, Outcome custom) =>
        custom with
        {
            Label = custom.Label.Vi == custom.Id ? builtIn.Label : custom.Label,
            Computed = builtIn.Computed,
            ReturnsToItself = builtIn.ReturnsToItself,
            Optional = builtIn.Optional,
            Unfinished = builtIn.Unfinished || custom.Unfinished,
            DidNotHappen = builtIn.DidNotHappen || custom.DidNotHappen,
            CommentRequired = builtIn.CommentRequired || custom.CommentRequired,
            Final = builtIn.Final || custom.Final,
        };

    private static Outcome ReadOutcome(Source source)
    {
        if (source.Json.ValueKind == JsonValueKind.String)
            return new Outcome(source.Text!, new Text(source.Text!));
        var id = source["id"].RequiredText("id");
        return new Outcome(id, source.Label(id))
        {
            Consequence = source["consequence"].ReadLocalizedText(),
            ReturnsTo = source["returnsTo"].Texts,
            CommentRequired = source["commentRequired"].Flag,
            When = source["when"].Condition,
            Otherwise = source["otherwise"].ReadLocalizedText(),
            Lapse = source["lapse"].Texts,
            Supplement = source["supplement"].Flag,
            Final = source["final"].Flag,
            Unfinished = source["unfinished"].Flag || source["didNotHappen"].Flag,
            DidNotHappen = source["didNotHappen"].Flag,
            Document = source["document"].Text,
            MovesTo = source["movesTo"].Text,
            SuspendsUntil = source["suspendsUntil"].Term,
            Class = DefinitionReader.ReadConfidentiality(source["class"]),
            Neutral = source["neutral"].ReadLocalizedText(),
            ClosesHost = source["closesHost"].Flag,
            ExtendsHost = source["extendsHost"].Term,
            ByItself = source["byItself"].Term,
            Opens = Sequel.Read(source["opens"]),
            Joins = source["joins"].Text,
            ForJoined = source["forJoined"].Flag,
        };
    }

    internal static ImmutableArray<OutcomeCheck> ReadChecks(Source source) =>
        [.. source.Items.Select(ReadCheck).OfType<OutcomeCheck>()];

    private static OutcomeCheck? ReadCheck(Source source)
    {
        var id = source["id"].RequiredText("id");
        if (source["that"].IsNothing)
            source["that"].ReportError("Thiếu điều kiện phải đạt.", "Enter a condition.");
        return source["that"].Condition is { } that
            ? new OutcomeCheck(id, source["outcomes"].Texts, source["path"].Text ?? "", that, source.Label(id))
            {
                Warns = source["warns"].Flag,
            }
            : null;
    }

    private static RowReminder ReadReminder(Source source)
    {
        var id = source["id"].RequiredText("id");
        var mail = source["mail"];
        return new RowReminder(
            id,
            source["rows"].RequiredText("rows"),
            source["from"].RequiredText("from"),
            source["rule"].RequiredText("rule"),
            source["answers"].RequiredText("answers"),
            source["key"].RequiredText("key"),
            source["answered"].RequiredText("answered"),
            ReadWhoList(source["to"]),
            mail["subject"].ReadLocalizedText(),
            mail["text"].ReadLocalizedText()
        );
    }

    public static ImmutableArray<Effect> ReadEffects(Source source)
    {
        var effects = ImmutableArray.CreateBuilder<Effect>();
        foreach (var item in source.Items.Where(item => item.IsObject))
        {
            var values = ImmutableSortedDictionary.CreateBuilder<string, Term>(StringComparer.Ordinal);
            foreach (var property in item.Json.EnumerateObject())
            {
                if (property.Name is "on" or "kind" or "when" or "each")
                    continue;
                // the values of a record have names of their own
                if (property.Name == "values" && item["values"] is { IsObject: true } recordValues)
                    foreach (var value in recordValues.Json.EnumerateObject())
                        if (recordValues[value.Name].Term is { } recordValue)
                            values[$"values.{value.Name}"] = recordValue;
                if (property.Name != "values" && item[property.Name].Term is { } term)
                    values[property.Name] = term;
            }
            effects.Add(
                new Effect(
                    item["on"].Text,
                    item["kind"].RequiredText("effect"),
                    values.ToImmutable(),
                    item["when"].Condition
                )
                {
                    Each = item["each"].Text,
                }
            );
        }
        return effects.ToImmutable();
    }

    public static Condition RequiredCondition(Source source)
    {
        if (source.IsNothing)
            source.ReportError("Thiếu điều kiện.", "The condition is missing.");
        return source.Condition ?? new All([]);
    }

    /// <summary>Reads the date of a wait step. If it is missing, reports that and returns today.</summary>
    public static Term RequiredTerm(Source source)
    {
        if (source.IsNothing)
            source.ReportMissing("ngày phải chờ tới", "Wait until");
        return source.Term ?? new PathTerm("today");
    }

    /// <summary>Reads one of the allowed values. The first is the default, and also replaces an invalid one.</summary>
    public static string ReadMode(Source source, params string[] allowed)
    {
        if (source.Text is not { Length: > 0 } text)
            return allowed[0];
        if (allowed.Contains(text))
            return text;
        source.ReportError($"Không có cách “{text}”.", $"There is no mode “{text}”.");
        return allowed[0];
    }
}
