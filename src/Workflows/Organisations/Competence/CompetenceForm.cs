using Procedures.Definitions;
using Procedures.Overrides;
using Procedures.Rules;
using Procedures.Rules.Forms;
using Procedures.Steps;
using static Procedures.Organisations.CompetenceFields;

namespace Procedures.Organisations;

/// <summary>The fields of the form of a matter.</summary>
public static class CompetenceFields
{
    public const string Rows = "rows";

    /// <summary>Fields of a row. <see cref="Was"/> is the row's number before the edit, counted from 1. A new row has none.</summary>
    public const string Was = "was",
        Place = "place",
        Closed = "closed",
        Refused = "refused",
        RefusedEn = "refusedEn",
        Parties = "bodies",
        Targets = "targets",
        Terms = "terms",
        When = "when",
        Basis = "basis",
        State = "state";
}

/// <summary>Builds the form for the rows of a matter (who decides, for whom, on which legal basis) and reads the rows from its input.</summary>
internal sealed class CompetenceForm(string matter, CompetenceOverride? current, OverrideContext context)
{
    private const string Of = "of",
        Body = "body",
        OrElse = "orElse",
        Rule = "rule",
        May = "may",
        Decides = "decides",
        Proposes = "proposes",
        ByGrade = "by-grade",
        What = "what";
    private const string TypePrefix = "type:",
        WithFlagPrefix = "with:",
        WithoutFlagPrefix = "without:";

    private readonly ImmutableArray<TermWords> terms = [.. context.Competence.ConditionsOf(matter)];

    public ImmutableArray<Field> Fields()
    {
        Field row = new(Rows, FieldType.Repeat, new("Các dòng", "Rows"))
        {
            Required = true,
            MinItems = 1,
            Help = new("Dòng đầu tiên đúng với hồ sơ là dòng được dùng.", "The first row that matches a case applies."),
            Fields =
            [
                new(Was, FieldType.Text, new("Dòng cũ", "Replaces")),
                new(Place, FieldType.Number, new("Thứ tự", "Order")) { Whole = true, Min = 1 },
                new(Closed, FieldType.YesNo, new("Không lập hồ sơ trên hệ thống", "Do not allow cases in the system")),
                new(Refused, FieldType.Text, new("Câu báo cho người định lập hồ sơ", "Message shown to the user"))
                {
                    ShownWhen = IsClosed,
                    RequiredWhen = IsClosed,
                },
                new(RefusedEn, FieldType.Text, new("Câu đó bằng tiếng Anh", "Message in English"))
                {
                    ShownWhen = IsClosed,
                },
                PartiesField(),
                new(Targets, FieldType.MultiChoice, new("Chỉ khi người được xét là", "Only if the person concerned is"))
                {
                    Options =
                    [
                        .. CompetenceTargets.All.Select(target => new FieldOption(
                            target,
                            CompetenceTargets.NameOf(target)
                        )),
                    ],
                },
                .. terms.IsEmpty
                    ? (IEnumerable<Field>)[]
                    :
                    [
                        new(Terms, FieldType.MultiChoice, new("Chỉ khi hồ sơ ghi", "Only if the case has"))
                        {
                            Options = [.. terms.Select(term => new FieldOption(term.Id, term.Name))],
                        },
                    ],
                new(When, FieldType.Repeat, new("Chỉ khi tổ chức", "Only if an organisation"))
                {
                    Fields =
                    [
                        new(Of, FieldType.Choice, new("Tổ chức", "Organisation")) { Required = true, Options = Levels },
                        new(What, FieldType.Choice, new("Là", "Is")) { Required = true, Options = AttributeOptions },
                    ],
                },
                new(Basis, FieldType.Text, new("Căn cứ", "Legal basis"))
                {
                    Required = true,
                    Help = new("Số, ngày văn bản, điểm nào", "Number, date and article of the document"),
                },
                new(State, FieldType.Choice, new("Mức xác nhận", "Confidence")) { Required = true, Options = States },
            ],
        };
        return current is null
            ?
            [
                new("vi", FieldType.Text, new("Tên việc", "Matter name")) { Required = true },
                new("en", FieldType.Text, new("Tên tiếng Anh", "English name")),
                row,
            ]
            : [row];
    }

    private Field PartiesField()
    {
        var grades = Grades();
        // a body or rule that a row already names stays selectable, even if it is retired or no longer in force
        var named = (current?.Rows ?? [])
            .SelectMany(row => row.Named)
            .SelectMany(party => new[] { party.Body, party.OrElse, party.Rule })
            .ToHashSet();
        var bodies = context.Known.Bodies.Kinds.Where(body => !body.Retired || named.Contains(body.Id)).ToArray();
        var thresholds = context
            .Rules.All.Where(value =>
                value.Content is ThresholdRule && (value.CoversDay(context.Today) || named.Contains(value.Id))
            )
            .GroupBy(value => value.Id)
            .Select(same => same.FirstOrDefault(value => value.CoversDay(context.Today)) ?? same.Last());
        return new(
            Parties,
            FieldType.Repeat,
            new("Ai đề nghị, ai quyết định, từ dưới lên", "Proposing and deciding bodies, lowest first")
        )
        {
            ShownWhen = new Not(IsClosed),
            RequiredWhen = new Not(IsClosed),
            Fields =
            [
                new(Body, FieldType.Choice, new("Tập thể", "Body"))
                {
                    Required = true,
                    Options = [.. bodies.Select(body => new FieldOption(body.Id, body.Name))],
                },
                new(Of, FieldType.Choice, new("Ở", "Level")) { Required = true, Options = Levels },
                new(
                    OrElse,
                    FieldType.Choice,
                    new("Nơi không có ban thường vụ thì", "If there is no standing committee")
                )
                {
                    Options =
                    [
                        .. bodies.Where(body => body.Committee).Select(body => new FieldOption(body.Id, body.Name)),
                    ],
                },
                new(May, FieldType.Choice, new("Được", "Authority"))
                {
                    Required = true,
                    Options =
                    [
                        new("propose", new("đề nghị", "propose")),
                        new("decide", new("quyết định", "decide")),
                        .. grades.IsEmpty
                            ? (IEnumerable<FieldOption>)[]
                            : [new(ByGrade, new("tùy mức", "depends on the grade"))],
                    ],
                },
                .. grades.IsEmpty
                    ? (IEnumerable<Field>)[]
                    :
                    [
                        new(Decides, FieldType.MultiChoice, new("Quyết định những mức", "Decides on these grades"))
                        {
                            Options = grades,
                            ShownWhen = FieldEquals(May, ByGrade),
                        },
                        new(Proposes, FieldType.MultiChoice, new("Đề nghị những mức", "Proposes these grades"))
                        {
                            Options = grades,
                            ShownWhen = FieldEquals(May, ByGrade),
                        },
                    ],
                new(Rule, FieldType.Choice, new("Tỷ lệ biểu quyết", "Voting threshold"))
                {
                    Required = true,
                    Options =
                    [
                        .. thresholds.Select(value => new FieldOption(value.Id, new(value.Vi, value.En))
                        {
                            Short = value.Short,
                        }),
                    ],
                },
            ],
        };
    }

    public JsonObject Fill() =>
        new() { [Rows] = new JsonArray([.. (current?.Rows ?? []).Index().Select(row => Fill(row.Index, row.Item))]) };

    private static JsonObject Fill(int index, CompetenceRow row) =>
        new()
        {
            [Was] = $"{index + 1}",
            [Place] = index + 1,
            [Closed] = row.Refused is not null,
            [Refused] = row.Refused?.Vi,
            [RefusedEn] = row.Refused?.En,
            [Basis] = row.Basis,
            [State] = row.State,
            [Parties] = new JsonArray([
                .. row.Bodies is { } all
                    ? all.Select(party => Fill(party, party.May!))
                    : new[] { (row.Proposer, Powers.Proposes), (row.Decider, Powers.Decides) }
                        .Where(entry => entry.Item1 is not null)
                        .Select(entry => Fill(entry.Item1!, entry.Item2)),
            ]),
            [Targets] = ToJsonArray(row.When.SelectMany(condition => condition.Target ?? [])),
            [Terms] = ToJsonArray(
                row.When.Where(condition => condition.Term is not null)
                    .Select(condition => $"{condition.Term}={Value.From(condition.Is!.Value).Print()}")
            ),
            [When] = new JsonArray([
                .. row.When.SelectMany(condition =>
                    AttributesOf(condition).Select(mark => new JsonObject { [Of] = condition.Of, [What] = mark })
                ),
            ]),
        };

    private static JsonObject Fill(CompetentParty party, Powers may) =>
        new()
        {
            [Of] = party.Of,
            [Body] = party.Body,
            [OrElse] = party.OrElse,
            [Rule] = party.Rule,
            [May] = may.WithAll switch
            {
                Power.Propose => "propose",
                Power.Decide => "decide",
                null => ByGrade,
            },
            [Decides] = ToJsonArray(may.ByGrade.Where(pair => pair.Value == Power.Decide).Select(pair => pair.Key)),
            [Proposes] = ToJsonArray(may.ByGrade.Where(pair => pair.Value == Power.Propose).Select(pair => pair.Key)),
        };

    /// <summary>Reads the rows in their new order. Inconsistent input throws an error that names its field.</summary>
    /// <exception cref="RuleInputException">A row or a grade has no deciding body.</exception>
    public CompetenceOverride Read(RuleFormValues typed)
    {
        var rows = typed.Rows(Rows);
        var rowIds = (current?.Rows ?? []).Select(row => row.Case).ToHashSet();
        // if two rows have the same place, the moved row gets it: a row moved up goes before the other, and a row moved down goes after it
        var read = rows.Select(row =>
                (
                    Place: row.Number(Place, decimal.MaxValue),
                    Was: FormerNumber(row) ?? decimal.MaxValue,
                    Row: ReadRow(row, rowIds)
                )
            )
            .OrderBy(entry => entry.Place)
            .ThenBy(entry => entry.Place.CompareTo(entry.Was))
            .Select(entry => entry.Row)
            .ToImmutableArray();
        return current is null ? new(read, typed.TextOf("vi"), typed.TextOf("en")) : current with { Rows = read };
    }

    private static int? FormerNumber(RuleFormValues typed) =>
        int.TryParse(typed.TextOf(Was), CultureInfo.InvariantCulture, out var number) ? number : null;

    private CompetenceRow ReadRow(RuleFormValues typed, HashSet<string> rowIds)
    {
        var previous =
            FormerNumber(typed) is { } number && number >= 1 && number <= (current?.Rows.Length ?? 0)
                ? current!.Rows[number - 1]
                : null;
        var row = new CompetenceRow(
            previous?.Case ?? Slug.Create("own", rowIds),
            [matter],
            null,
            null,
            ReadConditions(typed),
            null,
            null,
            typed.TextOf(State)!,
            typed.TextOf(Basis)!
        );
        rowIds.Add(row.Case);
        row = typed.IsYes(Closed)
            ? row with
            {
                Refused = new(typed.TextOf(Refused)!, typed.TextOf(RefusedEn) ?? typed.TextOf(Refused)!),
            }
            : WithParties(row, typed);
        // an unchanged row is kept as it is, with its dates
        return previous is not null && JsonNode.DeepEquals(Fill(0, row), Fill(0, previous)) ? previous : row;
    }

    private CompetenceRow WithParties(CompetenceRow row, RuleFormValues typed)
    {
        CompetentParty[] parties = [.. typed.Rows(Parties).Select(ReadParty)];
        if (parties.Length == 0)
            throw typed.ErrorAt(Parties, "Đề nghị chọn tập thể quyết định.", "Choose the body that decides.");
        if (CompetenceRow.GradeWithoutDecider(parties) is { } undecidedGrade)
            throw typed.ErrorAt(
                Parties,
                undecidedGrade.Length == 0
                    ? "Chưa có tập thể nào được quyết định."
                    : $"Chưa có tập thể nào được quyết định {GradeName(undecidedGrade).Vi.ToLowerInvariant()}.",
                undecidedGrade.Length == 0
                    ? "No body is authorised to decide."
                    : $"No body is authorised to decide on {GradeName(undecidedGrade).En.ToLowerInvariant()}."
            );
        // use the short form (a proposer and a decider) if nothing depends on a grade
        var fitsShortForm =
            current?.Rows.Any(other => other.Bodies is not null) != true
            && parties.Length <= 2
            && parties[^1].May!.WithAll == Power.Decide
            && (parties.Length == 1 || parties[0].May!.WithAll == Power.Propose)
            && parties.All(party => party.OrElse is null);
        return fitsShortForm
            ? row with
            {
                Proposer = parties.Length == 2 ? parties[0] with { May = null } : null,
                Decider = parties[^1] with { May = null },
            }
            : row with
            {
                Bodies = parties,
            };
    }

    private static CompetentParty ReadParty(RuleFormValues typed)
    {
        var byGrade = typed
            .TextsOf(Proposes)
            .Select(grade => (grade, Power.Propose))
            .Concat(typed.TextsOf(Decides).Select(grade => (grade, Power.Decide)))
            .GroupBy(entry => entry.grade)
            .ToImmutableSortedDictionary(
                grouped => grouped.Key,
                grouped => grouped.Max(power => power.Item2),
                StringComparer.Ordinal
            );
        if (typed.TextOf(May) == ByGrade && byGrade.IsEmpty)
            throw typed.ErrorAt(Decides, "Đề nghị chọn các mức.", "Choose the grades.");
        return new(
            typed.TextOf(Of)!,
            typed.TextOf(Body)!,
            typed.TextOf(Rule)!,
            typed.TextOf(OrElse),
            typed.TextOf(May) switch
            {
                "propose" => Powers.Proposes,
                "decide" => Powers.Decides,
                _ => new Powers(null, byGrade),
            }
        );
    }

    private CompetenceCondition[] ReadConditions(RuleFormValues typed) =>
        [
            .. typed.TextsOf(Targets) is { IsEmpty: false } targets
                ? [new CompetenceCondition(CompetenceCondition.Subject, null, null, null, [.. targets])]
                : (IEnumerable<CompetenceCondition>)[],
            .. typed
                .TextsOf(Terms)
                .Select(id => terms.First(term => term.Id == id))
                .Select(term => new CompetenceCondition(
                    CompetenceCondition.Case,
                    null,
                    null,
                    null,
                    null,
                    term.Term,
                    term.Is
                )),
            .. typed
                .Rows(When)
                .Select(row => (Of: row.TextOf(Of)!, What: row.TextOf(What)!))
                .Select(row => new CompetenceCondition(
                    row.Of,
                    WithoutPrefix(row.What, TypePrefix),
                    WithoutPrefix(row.What, WithFlagPrefix),
                    WithoutPrefix(row.What, WithoutFlagPrefix)
                )),
        ];

    private static string? WithoutPrefix(string word, string prefix) =>
        word.StartsWith(prefix, StringComparison.Ordinal) ? word[prefix.Length..] : null;

    private static IEnumerable<string> AttributesOf(CompetenceCondition condition) =>
        new[]
        {
            condition.Type is { } type ? TypePrefix + type : null,
            condition.Flag is { } flag ? WithFlagPrefix + flag : null,
            condition.WithoutFlag is { } without ? WithoutFlagPrefix + without : null,
        }.OfType<string>();

    /// <summary>Returns the grades that the matter's rows distinguish. Empty if the rows do not depend on grades.</summary>
    private ImmutableArray<FieldOption> Grades()
    {
        var named = (current?.Rows ?? [])
            .SelectMany(row => row.Bodies ?? [])
            .SelectMany(party => party.May!.ByGrade.Keys)
            .ToHashSet();
        return
        [
            .. context
                .Rules.All.Where(value => value.CoversDay(context.Today))
                .Select(value => value.Content)
                .OfType<GradesRule>()
                .Where(rule => named.Count > 0 && named.IsSubsetOf(rule.Grades.Select(grade => grade.Id)))
                .SelectMany(rule => rule.Grades)
                .Where(grade => grade.Id != Grade.None || named.Contains(Grade.None))
                .DistinctBy(grade => grade.Id)
                .Select(grade => new FieldOption(grade.Id, grade.Name)),
        ];
    }

    private Text GradeName(string id) => Grades().FirstOrDefault(grade => grade.Id == id)?.Label ?? new Text(id);

    private static JsonArray ToJsonArray(IEnumerable<string> words) => new([.. words.Select(word => (JsonNode)word)]);

    private static Compare FieldEquals(string field, string value) =>
        new(new PathTerm(field), Operator.Is, new LiteralTerm(JsonSerializer.SerializeToElement(value)));

    private static Condition IsClosed { get; } =
        new Compare(new PathTerm(Closed), Operator.Is, new LiteralTerm(JsonSerializer.SerializeToElement(true)));

    private static ImmutableArray<FieldOption> Levels { get; } =
    [.. CompetenceWords.LevelNames.Select(level => new FieldOption(level.Id, level.Name))];

    /// <summary>The conditions that a row can set on an organisation: its type, or a flag that it has or lacks.</summary>
    private static ImmutableArray<FieldOption> AttributeOptions { get; } =
    [
        .. OrganisationTypes.All.Select(type => new FieldOption(TypePrefix + type, OrganisationTypes.LabelOf(type))),
        .. OrganisationFlags.All.SelectMany(flag =>
            new[]
            {
                new FieldOption(WithFlagPrefix + flag, OrganisationFlags.LabelOf(flag)),
                new FieldOption(WithoutFlagPrefix + flag, OrganisationFlags.LabelWithout(flag)),
            }
        ),
    ];

    private static ImmutableArray<FieldOption> States { get; } =
    [
        new("confirmed", new("Đã đọc văn bản", "Confirmed")),
        new("reported", new("Đọc gián tiếp", "From a secondary source")),
        new("assumed", new("Giả định, chờ văn bản", "Assumed until the document is issued")),
    ];
}
