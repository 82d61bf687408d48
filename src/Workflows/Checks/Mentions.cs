using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Records;
using Procedures.Steps;

namespace Procedures.Checks;

/// <summary>
/// A place in a definition that reads data of the case. <c>Fields</c> are the fields of the form that is completed there.
/// They may be named without their step.
/// </summary>
internal sealed record Mention(
    string? Node,
    string Path,
    ImmutableArray<Reference> References,
    ImmutableArray<Field> Fields
)
{
    /// <summary>The condition that reads the data. Null if a term or a text reads it.</summary>
    public Condition? Condition { get; init; }

    /// <summary>The repeats in whose rows a name is looked up first, outermost first.</summary>
    public ImmutableArray<string> Rows { get; init; } = [];
}

/// <summary>Finds every place where a definition reads data of the case.</summary>
internal static class Mentions
{
    public static IEnumerable<Mention> All(WorkflowGraph graph) =>
        [
            .. ListInSettings(graph.Definition),
            .. graph.Schedules.SelectMany(schedule => schedule.Mentions),
            .. ListInInterrupts(graph.Definition),
            .. graph
                .UsesOf<RuleUse>()
                .Select(use => new Mention(
                    use.Node.Id,
                    use.Use.Path,
                    [.. graph.Facts.Rule(use.Use.Id)?.Content.References ?? []],
                    use.Node is HumanStep step ? step.Fields : []
                ))
                .Where(mention => !mention.References.IsEmpty),
            .. graph.Definition.Nodes.Values.SelectMany(ListInNode),
            .. graph.Uses.SelectMany(use => ListInUse(use.Node.Id, use.Use)),
        ];

    /// <summary>Returns what the definition itself reads, without what its rules and reminders read.</summary>
    public static IEnumerable<Mention> ListInDefinition(Definition definition) =>
        [.. ListInSettings(definition), .. ListInInterrupts(definition), .. definition.Nodes.Values.SelectMany(List)];

    private static IEnumerable<Mention> ListInSettings(Definition definition)
    {
        // Many steps can use a term, so it may name a field of any step without naming the step.
        ImmutableArray<Field> allFields = [.. definition.HumanSteps.SelectMany(step => step.Fields)];
        return
        [
            .. definition.Terms.Select(pair => new Mention(
                null,
                $"terms.{pair.Key}",
                [.. pair.Value.References],
                allFields
            )),
            .. definition
                .RulesOn.Index()
                .SelectMany(bound => List(null, $"rulesOn[#{bound.Index}].on", bound.Item.On, allFields)),
            .. definition
                .Dossier.Index()
                .SelectMany(line => List(null, $"dossier[#{line.Index}].when", line.Item.When, [])),
            .. ListInValueAt(null, "title", definition.Title),
            .. ListInValueAt(null, "matterAt", definition.MatterAt),
            .. definition.Circle is { } policy ? ListInAccessPolicy(policy) : [],
            .. ListInPosts(null, "start.who", definition.Start.Who),
            .. definition.Start.Daily is { } daily
                ? List(null, "start.daily.members", daily.Members, [])
                    .Concat(List(null, "start.daily.on", daily.On, []))
                : [],
            .. definition
                .Start.Openings.Index()
                .SelectMany(opening => ListInOpening(opening.Item, $"start.openings[#{opening.Index}]")),
            .. ListInSpans(definition),
        ];
    }

    private static IEnumerable<Mention> ListInInterrupts(Definition definition) =>
        definition
            .Interrupts.Index()
            .SelectMany(interrupt => ListInInterrupt(interrupt.Item, $"interrupts[#{interrupt.Index}]"));

    /// <summary>Returns everything that one node reads.</summary>
    public static IEnumerable<Mention> List(Node node) =>
        ListInNode(node).Concat(node.AllUses.SelectMany(use => ListInUse(node.Id, use)));

    public static IEnumerable<Mention> ListInSpans(Definition definition)
    {
        foreach (var (index, span) in definition.Spans.Index())
        {
            var fields = StepFields(definition, span.StartsAt);
            foreach (var mention in List(null, $"spans[#{index}].from", span.From, fields))
                yield return mention;
            foreach (var mention in List(null, $"spans[#{index}].due", span.Due, fields))
                yield return mention;
        }
    }

    private static IEnumerable<Mention> ListInAccessPolicy(AccessPolicy policy) =>
        policy
            .Never.Select(person => ("circle.never", person))
            .Concat(policy.Knows.SelectMany(known => known.Value).Select(person => ("circle.knows", person)))
            .Select(named => new Mention(null, named.Item1, [Reference.Path(named.person)], []));

    private static ImmutableArray<Field> StepFields(Definition definition, string? step) =>
        step is not null && definition.Nodes.TryGetValue(step, out var node) && node is HumanStep human
            ? human.Fields
            : [];

    private static IEnumerable<Mention> ListInOpening(Opening opening, string path) =>
        [
            .. List(null, $"{path}.{(opening.OfOrganisations ? "organisations" : "members")}", opening.Scope, []),
            .. ListInRecordKind(null, $"{path}.records", opening.Records),
            .. List(null, $"{path}.planned", opening.Planned, []),
            .. List(null, $"{path}.on", opening.On, []),
            .. List(null, $"{path}.closes", opening.Closes, []),
            .. opening.Once.Index().SelectMany(once => List(null, $"{path}.once[#{once.Index}]", once.Item, [])),
            .. ListInPosts(null, $"{path}.alert.to", opening.AlertTo),
            .. opening.Suggest is { } suggest
                ?
                [
                    new Mention(null, $"{path}.suggest", [.. Merge.References(suggest.Words)], []),
                    .. ListInPosts(null, $"{path}.suggest.to", suggest.To),
                    .. suggest.Data.SelectMany(entry =>
                        List(null, $"{path}.suggest.data.{entry.Key}", entry.Value, [])
                    ),
                ]
                : Array.Empty<Mention>(),
        ];

    /// <summary>Fields that every interrupt has, and those defined for it.</summary>
    public static ImmutableArray<Field> FieldsOf(Interrupt interrupt) =>
        [
            new("reason", FieldType.LongText, new("Lý do")),
            new("on", FieldType.Date, new("Ngày")),
            new("organisation", FieldType.Organisation, new("Nơi đến")),
            .. interrupt.Fields,
        ];

    /// <summary>The fields of a step, or of all interrupts with this id.</summary>
    public static ImmutableArray<Field> FieldsOf(Definition definition, string id) =>
        definition.Nodes.GetValueOrDefault(id) is HumanStep step
            ? step.Fields
            :
            [
                .. definition
                    .Interrupts.Where(interrupt => interrupt.Id == id)
                    .SelectMany(interrupt => FieldsOf(interrupt)),
            ];

    private static IEnumerable<Mention> ListInInterrupt(Interrupt interrupt, string path)
    {
        var fields = FieldsOf(interrupt);
        return
        [
            .. List(null, $"{path}.when", interrupt.When, fields),
            .. List(null, $"{path}.suspendsUntil", interrupt.SuspendsUntil, fields),
            .. ListInSequels(null, $"{path}.opens", interrupt.Opens, fields),
            .. ListInPosts(null, $"{path}.who", interrupt.Who),
            .. ListInEffects(null, $"{path}.effects", interrupt.Effects, fields),
            .. ListInForm(null, $"{path}.fields", interrupt.Fields, fields),
            .. interrupt.Checks.SelectMany(check =>
                List(null, $"{path}.checks[{check.Id}].that", check.That, fields)
                    .Append(ListInText(null, $"{path}.checks[{check.Id}].vi", check.Sentence, WithRowFields(fields)))
            ),
        ];
    }

    private static IEnumerable<Mention> ListInNode(Node node) =>
        node switch
        {
            HumanStep step =>
            [
                .. ListInForm(step.Id, "fields", step.Fields, step.Fields),
                .. ListInPosts(step.Id, "who", step.Who),
                .. step.Outcomes.SelectMany(outcome =>
                    List(step.Id, $"outcomes[{outcome.Id}].when", outcome.When, step.Fields)
                        .Concat(List(step.Id, $"outcomes[{outcome.Id}].extendsHost", outcome.ExtendsHost, step.Fields))
                        .Concat(
                            List(step.Id, $"outcomes[{outcome.Id}].suspendsUntil", outcome.SuspendsUntil, step.Fields)
                        )
                        .Concat(List(step.Id, $"outcomes[{outcome.Id}].byItself", outcome.ByItself, step.Fields))
                        .Concat(ListInSequels(step.Id, $"outcomes[{outcome.Id}].opens", outcome.Opens, step.Fields))
                ),
                .. step.Checks.SelectMany(check =>
                    List(step.Id, $"checks[{check.Id}].that", check.That, step.Fields)
                        .Append(
                            ListInText(step.Id, $"checks[{check.Id}].vi", check.Sentence, WithRowFields(step.Fields))
                        )
                ),
                .. step.Deadline is { } deadline ? ListInDeadline(step, deadline) : [],
                .. List(step.Id, "together.when", step.Together?.When, []),
                .. List(step.Id, "together.group", step.Together?.Group, []),
                .. List(step.Id, "together.order", step.Together?.Order, []),
                .. (step.Together?.Same ?? [])
                    .Index()
                    .SelectMany(same =>
                        same.Item.Set.SelectMany(pair =>
                            List(step.Id, $"together.same[#{same.Index}].set.{pair.Key}", pair.Value, step.Fields)
                        )
                    ),
                .. (step.Together?.Marks ?? []).SelectMany(mark =>
                    List(step.Id, $"together.marks[{mark.Id}].when", mark.When, step.Fields)
                ),
                .. ListInEffects(step.Id, "effects", step.Effects, step.Fields),
                .. step.Reminders.Select(reminder => new Mention(
                    step.Id,
                    $"reminders[{reminder.Id}].rows",
                    [Reference.Path(reminder.Rows)],
                    step.Fields
                )),
                .. step.Reminders.SelectMany(reminder =>
                    new[]
                    {
                        InRow(
                            ListInText(
                                step.Id,
                                $"reminders[{reminder.Id}].mail.subject",
                                reminder.Subject,
                                step.Fields
                            ),
                            reminder.Rows
                        ),
                        InRow(
                            ListInText(step.Id, $"reminders[{reminder.Id}].mail.text", reminder.Body, step.Fields),
                            reminder.Rows
                        ),
                    }
                ),
            ],
            _ => [],
        };

    private static IEnumerable<Mention> ListInDeadline(HumanStep step, StepDeadline deadline) =>
        [
            .. List(step.Id, "deadline.from", deadline.From, step.Fields),
            .. List(step.Id, "deadline.due", deadline.Due, step.Fields),
            .. deadline.When.SelectMany(
                (start, index) =>
                    List(step.Id, $"deadline.when[#{index}].when", start.When, step.Fields)
                        .Concat(List(step.Id, $"deadline.when[#{index}].from", start.From, step.Fields))
            ),
            .. deadline.Lasts.SelectMany(
                (length, index) => List(step.Id, $"deadline.lasts[#{index}].when", length.When, step.Fields)
            ),
        ];

    /// <summary>Returns what the properties of the step's kind read.</summary>
    private static IEnumerable<Mention> ListInUse(string node, Use use) =>
        use switch
        {
            ReferenceUse read => [new Mention(node, read.Path, read.References, read.Beside) { Condition = read.Asks }],
            PostsUse posts => ListInPosts(node, posts.Path, posts.Who)
                .Select(mention => posts.Each is { } rows ? InRow(mention, rows) : mention),
            _ => [],
        };

    /// <summary>Adds the fields of rows, because a message about a row names them without their repeat.</summary>
    private static ImmutableArray<Field> WithRowFields(ImmutableArray<Field> fields) =>
        [.. fields, .. fields.SelectMany(field => field.Fields)];

    private static Mention InRow(Mention mention, string repeat) =>
        mention with
        {
            References = [.. mention.References.Select(reference => reference.Inside(repeat))],
            Rows = mention.Rows.Insert(0, repeat),
        };

    private static Mention ListInText(string? node, string path, Text? text, ImmutableArray<Field> fields) =>
        new(node, path, [.. text is null ? [] : Merge.References(text)], fields);

    private static IEnumerable<Mention> ListInForm(
        string? node,
        string path,
        IEnumerable<Field> fields,
        ImmutableArray<Field> form
    ) =>
        fields.SelectMany(field =>
            (IEnumerable<Mention>)
                [
                    .. List(node, $"{path}[{field.Id}].requiredWhen", field.RequiredWhen, form),
                    .. List(node, $"{path}[{field.Id}].shownWhen", field.ShownWhen, form),
                    .. List(node, $"{path}[{field.Id}].prefill", field.Prefill, form),
                    .. List(node, $"{path}[{field.Id}].example", field.Example, form),
                    .. List(node, $"{path}[{field.Id}].totalEquals", field.TotalEquals, form),
                    .. field.NotBefore.SelectMany(term => List(node, $"{path}[{field.Id}].notBefore", term, form)),
                    .. field.NotAfter.SelectMany(term => List(node, $"{path}[{field.Id}].notAfter", term, form)),
                    .. field.OptionsFrom is { } from && from.Contains('.', StringComparison.Ordinal)
                        ?
                        [
                            new Mention(
                                node,
                                $"{path}[{field.Id}].optionsFrom",
                                [RuleChoices.RuleOf(from) is { } rule ? Reference.Rule(rule) : Reference.Path(from)],
                                form
                            ),
                        ]
                        : Array.Empty<Mention>(),
                    .. ListInForm(node, $"{path}[{field.Id}].fields", field.Fields, [.. field.Fields, .. form]),
                ]
        );

    private static IEnumerable<Mention> ListInEffects(
        string? node,
        string path,
        ImmutableArray<Effect> effects,
        ImmutableArray<Field> fields
    ) =>
        effects
            .Index()
            .SelectMany(effect =>
                effect
                    .Item.Values.SelectMany(value =>
                        List(node, $"{path}[#{effect.Index}].{value.Key}", value.Value, fields)
                    )
                    .Concat(List(node, $"{path}[#{effect.Index}].when", effect.Item.When, fields))
                    .Concat(ListInRecordKind(node, $"{path}[#{effect.Index}].record", CustomRecordKindOf(effect.Item)))
                    .Select(mention => effect.Item.Each is { } rows ? InRow(mention, rows) : mention)
            );

    private static string? CustomRecordKindOf(Effect effect)
    {
        var kind = (effect.Values.GetValueOrDefault("record") as LiteralTerm)?.Value.Print();
        return kind is null || RecordKinds.Find(kind) is not null ? null : kind;
    }

    private static IEnumerable<Mention> ListInValueAt(string? node, string path, string? valuePath) =>
        valuePath is null ? [] : [new Mention(node, path, [Reference.Path(valuePath)], [])];

    private static IEnumerable<Mention> ListInRecordKind(string? node, string path, string? kind) =>
        kind is null ? [] : [new Mention(node, path, [Reference.Rule(OfficeRecords.RuleIdOf(kind))], [])];

    private static IEnumerable<Mention> ListInSequels(
        string? node,
        string path,
        ImmutableArray<Sequel> sequels,
        ImmutableArray<Field> fields
    ) =>
        sequels
            .Index()
            .SelectMany(indexed =>
                List(node, $"{path}[#{indexed.Index}].when", indexed.Item.When, fields)
                    .Concat(List(node, $"{path}[#{indexed.Index}].of", indexed.Item.Of, fields))
                    .Concat(
                        indexed.Item.Data.SelectMany(entry =>
                            List(node, $"{path}[#{indexed.Index}].data.{entry.Key}", entry.Value, fields)
                        )
                    )
                    .Select(mention => indexed.Item.Each is { } rows ? InRow(mention, rows) : mention)
            );

    private static IEnumerable<Mention> ListInPosts(string? node, string path, ImmutableArray<Who> posts) =>
        posts.Index().SelectMany(who => ListInPosts(node, $"{path}[#{who.Index}]", who.Item));

    private static IEnumerable<Mention> ListInPosts(string? node, string path, Who who) =>
        [
            .. ListInValueAt(node, $"{path}.person", who.Person),
            .. who.Of is { } of && Places.IsPath(of) ? ListInValueAt(node, $"{path}.of", of) : [],
            .. List(node, $"{path}.when", who.When, []),
            .. who.OrElse is { } other ? ListInPosts(node, $"{path}.orElse", other) : [],
        ];

    private static IEnumerable<Mention> List(string? node, string path, Term? term, ImmutableArray<Field> fields) =>
        term is null ? [] : [new Mention(node, path, [.. term.References], fields)];

    private static IEnumerable<Mention> List(
        string? node,
        string path,
        Condition? condition,
        ImmutableArray<Field> fields
    ) =>
        condition is null ? [] : [new Mention(node, path, [.. condition.References], fields) { Condition = condition }];
}
