using Procedures.Organisations;
using Procedures.Steps;
using static Procedures.Formats.Shapes;
using static Procedures.Formats.TermFormat;

namespace Procedures.Formats;

/// <summary>The shapes of steps, made from the inputs that their kinds declare. See docs/reference/format/steps.md.</summary>
internal static class StepFormat
{
    /// <summary>The designer edits these like one value, but a file may list several.</summary>
    private static readonly string[] MayBeLists = ["forms", "reached", "among"];

    public static Shape AStep =>
        field ??= new NamedShape("step", () => new KindShape("type", [.. StepKinds.All.Select(VariantOf)]));

    public static Shape Assignees => field ??= new NamedShape("assignees", () => ListOf(AnAssignee));

    public static Shape APlace => field ??= new NamedShape("place", () => SuchAs(Places.All.Select(place => place.Id)));

    public static Shape AClass =>
        field ??= new NamedShape("class", () =>
            TextOr(
                new("is", ClassLetter, "The initial confidentiality class."),
                new("until", AText, "The step whose completion changes the class."),
                new("then", ClassLetter, "The class afterwards.")
            )
        );

    public static ValueShape ClassLetter => OneOf("A", "B", "C");

    public static ObjectShape AMail =>
        Closed(
            new("subject", LocalizedText, "With merge fields: {case.number}."),
            new("text", LocalizedText, "With merge fields.")
        );

    public static ListShape Sequels =>
        ListOf(
            Closed(
                Required("procedure", AText, "The procedure of the new case."),
                new("each", AText, "A path to rows. One case opens for each."),
                new("when", ACondition, "It opens only if this holds."),
                new("of", ATerm, "Whom the new case is about."),
                new("data", TermsByName, "Prefilled values for the first form.")
            )
        );

    /// <summary>What an issued document and a printed paper share.</summary>
    public static ImmutableArray<Property> PaperProperties =>
        [
            new("code", AText, "The form number."),
            .. Label,
            new("template", AText, "The name of a template."),
            new("html", AText, "A template that only this paper uses."),
            new("series", AText, "The letters after the number."),
            new("issuer", APlace, "The organisation that issues it."),
            new("numberField", AText, "The field that holds the number."),
            new("dateField", AText, "The field that holds the date."),
            new("signs", AText, "The post that signs by order."),
            new("grounds", Texts, "The rules whose legal basis it cites."),
            new("list", AFlag, "One paper covers many cases."),
        ];

    private static Shape AnAssignee =>
        field ??= new NamedShape("assignee", () =>
            Closed(
                new("role", SuchAs(Roles.Shipped.All), "The post."),
                new("of", APlace, "Where the post is, as seen from the case, or a path to an organisation."),
                new("person", AText, "The path to a member field."),
                new("orElse", AnAssignee, "Who gets the task if that person has no account."),
                new("when", ACondition, "This alternative applies only while the condition holds."),
                new("part", AText, "Only for this part of the step."),
                new("members", APlace, "For a notice: everybody who belongs to the organisation at this place."),
                new("every", AFlag, "For a notice: the post in every such organisation."),
                new("under", APlace, "With every: only at this place and below."),
                new("own", AFlag, "Includes the person whom the case is about.")
            )
        );

    private static Shape AnOutcome =>
        field ??= new NamedShape("outcome", () =>
            TextOr([
                .. IdAndLabel,
                new("consequence", LocalizedText, "What happens next."),
                new("commentRequired", AFlag, "The user must write a comment."),
                new("when", ACondition, "It is offered only while this holds."),
                new("otherwise", LocalizedText, "The message when it is chosen although its condition does not hold."),
                new("final", AFlag, "The page asks for confirmation."),
                new("returnsTo", Texts, "The case goes back to one of these steps."),
                new("supplement", AFlag, "Something is requested, and the case comes straight back."),
                new("lapse", Texts, "The papers and dossier items that become invalid."),
                new("unfinished", AFlag, "Required fields may stay empty."),
                new("didNotHappen", AFlag, "Only the fields that are asked because of this outcome are kept."),
                new("document", AText, "The code of the letter that goes out with it."),
                new("movesTo", AText, "The field with the organisation to which the case moves."),
                new("suspendsUntil", ATerm, "The case is suspended until this date."),
                new("class", ClassLetter, "The class of the step with this outcome."),
                new("neutral", LocalizedText, "What people without access see in place of its label."),
                new("byItself", ATerm, "The step ends automatically with this outcome on this date."),
                new("opens", Sequels, "Opens cases of other procedures."),
                new("joins", AText, "The field that names the case to merge this one into."),
                new("forJoined", AFlag, "Also applies to cases merged into this one."),
                new("closesHost", AFlag, "On a side path: closes the overdue step."),
                new("extendsHost", ATerm, "On a side path: the new due date of the overdue step."),
            ])
        );

    private static Shape Metadata =>
        field ??= new NamedShape("metadata", () =>
            Open([
                new("displayText", AText, "The step's name on screen, in Vietnamese."),
                new("phase", LocalizedText, "A phase of the diagram begins here."),
                new("mainWay", AText, "The port that the main path follows."),
                new("ports", MapOf(LocalizedText), "The labels of branches and cases."),
                .. Unread("designer", "comments", "original", "description", "showDescription"),
            ])
        );

    private static Variant VariantOf(StepKind kind)
    {
        var inputs = kind.Inputs.Concat(InheritedInputs(kind)).DistinctBy(input => input.Property);
        Property[] english = [new("displayText", AText, "The step's name on screen.")];
        if (kind.IsHuman)
            english = [.. english, new("instructions", AText, "The instructions.")];
        var shape = new ObjectShape([
            Required("id", AText, "Names the step in connections, paths and the API. ASCII kebab-case."),
            Required("type", AText, "The step type."),
            new("name", AText, "The step's name on screen, unless metadata.displayText gives one."),
            new("en", Closed([.. english]), "The English texts of the step."),
            new("metadata", Metadata, "How the step is shown."),
            .. inputs.Select(input =>
                PropertyOf(input) with
                {
                    Shape = new InputShape(ShapeOf(input)) { IsWrapped = input.IsWrapped || !IsOurs(kind) },
                }
            ),
            .. Unread("nodeId", "version", "customProperties", "ports"),
            .. Unread("canStartWorkflow", "runAsynchronously", "commitStrategy"),
        ])
        {
            IsOpen = !IsOurs(kind),
        };
        return new(kind.TypeName, shape, kind.Description.En);
    }

    /// <summary>Every human step reads these inputs, even where the designer does not offer them.</summary>
    private static IEnumerable<StepInput> InheritedInputs(StepKind kind)
    {
        var hidden = kind.TypeName == ConsultationKind.Kind.TypeName ? ConsultationKind.AnswerProperties : [];
        return kind.IsHuman
            ? StepKind.HumanInputs.Append(StepKind.OutcomesInput).Where(input => !hidden.Contains(input.Property))
            : [];
    }

    private static bool IsOurs(StepKind kind) => !kind.TypeName.StartsWith("Elsa.", StringComparison.Ordinal);

    private static Property PropertyOf(StepInput input)
    {
        string[] sentences = [input.Label.En, input.Description.En];
        var description = sentences
            .Where(sentence => sentence.Length > 0)
            .Select(sentence => sentence.TrimEnd('.') + ".");
        return new(input.Property, ShapeOf(input), string.Join(' ', description)) { Input = input };
    }

    private static Shape ShapeOf(StepInput input) =>
        input.Editor switch
        {
            InputEditor.Text
            or InputEditor.Choice
            or InputEditor.Rule
            or InputEditor.Step
            or InputEditor.Path
            or InputEditor.Procedure => TextOf(input),
            InputEditor.LongText or InputEditor.Words => LocalizedText,
            InputEditor.Json => input.Property == "values" ? TermsByName : LocalizedText,
            InputEditor.YesNo => AFlag,
            InputEditor.Number => ANumber,
            InputEditor.Place => APlace,
            InputEditor.Who => Assignees,
            InputEditor.Class => AClass,
            InputEditor.Form => FormFormat.Fields,
            InputEditor.Checks => FormFormat.FormChecks,
            InputEditor.Dossier => DossierLines,
            InputEditor.Outcomes => ListOf(AnOutcome),
            InputEditor.Deadline => DeadlineFormat.ADeadline,
            InputEditor.Reminders => DeadlineFormat.RowReminders,
            InputEditor.Effects => EffectFormat.Effects,
            InputEditor.Body => Body,
            InputEditor.Document => Document,
            InputEditor.Term => ATerm,
            InputEditor.Condition => ACondition,
            InputEditor.Cases => SwitchCases,
            InputEditor.Branches or InputEditor.Fields => Texts,
            InputEditor.Mail => AMail,
            InputEditor.Given => TermsByName,
            InputEditor.List => ListOf(ObjectOf(input)),
            InputEditor.Object => new NamedShape(input.Property, () => ObjectOf(input)),
        };

    private static Shape TextOf(StepInput input)
    {
        var text = SuchAs(input.Options.Select(option => option.Id));
        return MayBeLists.Contains(input.Property) ? ListOf(text) : text;
    }

    private static ObjectShape ObjectOf(StepInput input) =>
        Closed([.. input.IsNamed ? IdAndLabel : [], .. input.Fields.Select(PropertyOf)]);

    private static Shape DossierLines =>
        field ??= new NamedShape("dossierLines", () =>
            ListOf(
                TextOr(
                    Required("code", AText, "A line of the procedure's dossier."),
                    new("outcomes", Texts, "It is needed only for these outcomes.")
                )
            )
        );

    private static Shape Body =>
        field ??= new NamedShape("body", () =>
            TextOr(
                new("kind", SuchAs(PostBook.Shipped.Bodies.Kinds.Select(body => body.Id)), "The kind of body."),
                new("of", APlace, "Where the body is."),
                new("rows", AText, "For a meeting of delegates: the path to their list.")
            )
        );

    private static ObjectShape Document =>
        Closed([
            .. PaperProperties,
            new("rows", AText, "A repeating group in the step. One paper is issued for each row."),
            new("wording", Wording, "The wording of the paper, instead of a template."),
        ]);

    private static ObjectShape Wording =>
        Closed(
            Required("pattern", OneOf("decision", "letter", "minutes"), "The layout."),
            new("about", AText, "What the paper is about."),
            new("text", AText, "Its text, with merge fields."),
            new("to", AText, "Who gets a copy.")
        );

    private static ListShape SwitchCases =>
        ListOf(
            Open(
                Required("label", AText, "The port of this case."),
                Required("condition", new InputShape(ACondition) { IsWrapped = true }, "When it is taken.")
            )
        );
}
