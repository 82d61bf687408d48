using Procedures.Api.Application.Meetings.Ratings;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Steps;
using Procedures.Votes;

namespace Procedures.Api.Application.Designing;

public sealed record BuiltInPath(string Path, Text Label, ImmutableArray<WordView> Options);

/// <summary>Names for the ids that a workflow uses and does not define itself.</summary>
/// <param name="Paths">by type of step: the fields and results that such steps have in published procedures</param>
/// <param name="Values">by the name of a property: the values that the system knows for it</param>
public sealed record BuiltInNames(
    IReadOnlyDictionary<string, BuiltInPath[]> Paths,
    IReadOnlyDictionary<string, WordView[]> Values
)
{
    private static readonly Dictionary<string, WordView[]> RegisterValues = new()
    {
        ["state"] =
        [
            .. ToWordViews(MemberStates.All, MemberStates.LabelOf),
            new(RegisterRecord.UnderReview, new("Đang xem xét lại", "Under review")),
            new(RegisterRecord.Annulled, new("Đã hủy bỏ", "Annulled")),
            new(RegisterRecord.Returned, new("Đã trả lại", "Returned")),
        ],
        ["mark"] = [.. MemberMark.All.Select(mark => new WordView(mark.Id, mark.Name))],
        ["notRated"] =
        [
            new(NotRatedGrounds.Gone, new("Không còn trong danh sách", "No longer on the list")),
            new(NotRatedGrounds.Exempt, new("Được miễn sinh hoạt", "Exempt")),
            new(NotRatedGrounds.Suspended, new("Bị đình chỉ", "Suspended")),
            new(NotRatedGrounds.New, new("Mới kết nạp", "Recently admitted")),
        ],
        ["flags"] = ToWordViews(OrganisationFlags.All, OrganisationFlags.LabelOf),
        ["area"] = ToWordViews(OrganisationAreas.All),
        ["kind"] = ToWordViews(OrganisationKinds.All),
        ["object"] = ToWordViews(RatingQuery.Objects),
        ["target"] = [.. CompetenceTargets.All.Select(id => new WordView(id, CompetenceTargets.NameOf(id)))],
        ["how"] = [new("review", new("Xem xét lại", "After review"))],
        ["rows"] = [new(SeatsSet.Former, new("Cấp ủy khóa trước", "Previous committee"))],
        ["of"] = [new(SeatsSet.Former, new("Người giữ chức khóa trước", "Previous holder"))],
    };

    public static BuiltInNames From(IEnumerable<Definition> published)
    {
        var steps = published
            .OrderBy(procedure => procedure.Id, StringComparer.Ordinal)
            .SelectMany(procedure => procedure.HumanSteps)
            .ToArray();
        var byKind = steps.ToLookup(step => step.GetType().Name);
        var paths = StepKinds.All.ToDictionary(
            kind => kind.TypeName,
            kind => byKind[kind.ShortName].SelectMany(PathsOf).DistinctBy(path => path.Path).ToArray()
        );
        var milestones =
            from step in steps
            from opens in step.Campaign?.Opens ?? []
            from milestone in step.Campaign!.Milestones
            select ($"{opens.Procedure}.{milestone.Id}", milestone.Label);
        var parts = steps.SelectMany(step => step.Parts);
        var values = new Dictionary<string, WordView[]>(RegisterValues)
        {
            ["campaignMilestone"] = ToWordViews(milestones),
            ["part"] = ToWordViews(parts.Select(part => (part.Id, part.Label)).DistinctBy(part => part.Id)),
        };
        return new(paths, values);
    }

    private static IEnumerable<BuiltInPath> PathsOf(HumanStep step) =>
        [.. step.BuiltInFields.SelectMany(PathsOf), .. step.Paths.SelectMany(PathsOf)];

    private static IEnumerable<BuiltInPath> PathsOf(Field field) =>
        WithColumns(
            new(field.Id, field.Label, [.. field.Options.Select(option => new WordView(option.Id, option.Label))]),
            field.Fields.SelectMany(PathsOf)
        );

    private static IEnumerable<BuiltInPath> PathsOf(RecordPath path) =>
        WithColumns(new(path.Path, path.Label, []), path.Columns.SelectMany(PathsOf));

    private static IEnumerable<BuiltInPath> WithColumns(BuiltInPath list, IEnumerable<BuiltInPath> columns) =>
        [list, .. columns.Select(column => column with { Path = $"{list.Path}.{column.Path}" })];

    private static WordView[] ToWordViews(IEnumerable<(string Id, Text Name)> named) =>
        [.. named.Select(entry => new WordView(entry.Id, entry.Name))];

    private static WordView[] ToWordViews(IEnumerable<string> ids, Func<string, Text> labelOf) =>
        [.. ids.Select(id => new WordView(id, labelOf(id)))];
}
