using System.Text.Json.Serialization.Metadata;
using Procedures.Campaigns;
using Procedures.Simulation;
using Procedures.Steps;
using static Procedures.Formats.Shapes;

namespace Procedures.Formats;

/// <summary>The shape of a scenario file, made from its types. See docs/reference/scenario-format.md.</summary>
internal static class ScenarioFormat
{
    public static Shape File =>
        field ??= Closed([
            .. PropertiesOf<Scenario>()
                .Select(property => property.Name == "specification" ? property with { IsRequired = false } : property),
        ]);

    /// <summary>The values of a form. A kind with fields of its own may add more while the case runs.</summary>
    /// <param name="steps">the steps that have the same id, from all procedures that the scenario may refer to</param>
    public static ObjectShape DataOf(HumanStep[] steps) =>
        DataOf(steps.SelectMany(step => step.Fields), isOpen: steps.Any(step => !step.BuiltInFields.IsEmpty));

    private static ObjectShape DataOf(IEnumerable<Field> fields, bool isOpen)
    {
        var properties =
            from same in fields.GroupBy(field => field.Id)
            let columns = same.SelectMany(field => field.Fields).ToArray()
            select new Property(same.Key, columns.Length == 0 ? Anything : ListOf(DataOf(columns, isOpen)));
        return new([.. properties]) { IsOpen = isOpen, IsCaseSensitive = true };
    }

    /// <summary>Any other field of the vote's form may appear here too.</summary>
    private static ObjectShape ShortVote =>
        Open(
            new(VoteSheetFields.For, ANumber, "The votes in favour."),
            new("of", ANumber, "The number present, and of the ballots issued, collected and valid."),
            new(VoteSheetFields.Against, ANumber, "The votes against."),
            new(VoteSheetFields.NoOpinion, ANumber, "The abstentions."),
            new(VoteSheetFields.Form, AText, "How the vote was taken, such as member-card."),
            new(VoteSheetFields.Present, ANumber, "The number present."),
            new(VoteSheetFields.Issued, ANumber, "The ballots issued."),
            new(VoteSheetFields.Collected, ANumber, "The ballots collected."),
            new(VoteSheetFields.Valid, ANumber, "The valid ballots.")
        );

    private static ObjectShape Step =>
        Closed([.. PropertiesOf<ScenarioStep>().Concat(ShortForms).DistinctBy(property => property.Name)]);

    private static IEnumerable<Property> ShortForms =>
        from kind in StepKinds.All
        where kind.ShortFormKey is not null
        let shape = kind.ShortFormKey == "counts" ? Closed([.. PropertiesOf<CampaignCounts>()]) : Anything
        select new Property(kind.ShortFormKey!, shape, $"The shorthand for a step of type “{kind.Name.En}”.");

    private static IEnumerable<Property> PropertiesOf<T>() => TypeShapes.PropertiesOf(typeof(T), FindShapeOverride);

    private static Shape? FindShapeOverride(Type owner, JsonPropertyInfo property) =>
        (owner.Name, property.Name) switch
        {
            (nameof(ScenarioCase), "steps") => new ListShape(Step),
            (nameof(ScenarioStep), "do") => OneOf(ScenarioStep.Kinds),
            (nameof(ScenarioStep), "vote") => ShortVote,
            (nameof(ScenarioExpectation), "deadline") => ListOf(Closed([.. PropertiesOf<ExpectedDeadline>()])),
            (nameof(ScenarioExpectation), "document") => ListOf(Closed([.. PropertiesOf<ExpectedDocument>()])),
            _ => null,
        };
}
