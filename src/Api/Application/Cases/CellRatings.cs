using Procedures.Api.Application.Shared;
using Procedures.Definitions;
using Procedures.Running;

namespace Procedures.Api.Application.Cases;

/// <summary>A cell rates its members on shared sheets, with a case for each member. A list shows them as one row.</summary>
internal static class CellRatings
{
    public static bool IsCellRating(Definition definition) =>
        definition.Topic == Topic.Ratings
        && definition.SubjectKind == Subject.Member
        && definition.HumanSteps.Any(step => step.Together is not null);

    public static string MemberCountLabel(int members, Language language) =>
        language.Say($"{language.Number(members)} đảng viên", Plural.Format(members, "member"));

    /// <summary>The row shows the state of the most urgent case.</summary>
    public static CaseRowView CombineRows(IReadOnlyCollection<CaseRowView> members, Language language)
    {
        var urgent = members.MinBy(row => (row.State != "running", row.BindingDeadline?.Due ?? DateOnly.MaxValue))!;
        var runningCount = members.Count(row => row.State == "running");
        var areAllAtSameStep = members.All(row => row.Waits == urgent.Waits);
        var atStep = members.Count(row => row.Waits == urgent.Waits);
        return urgent with
        {
            Subject = new(urgent.Subject.Kind, null, MemberCountLabel(members.Count, language)),
            Number = $"{urgent.OpenedOn:MM'/'yyyy}",
            Outcome = null,
            Waits = runningCount == 0 || areAllAtSameStep ? urgent.Waits : $"{urgent.Waits} ({atStep}/{members.Count})",
            Faults = members.Sum(row => row.Faults),
            MembersAddress = Addresses.WithQuery(
                "/cases",
                ("procedure", urgent.Procedure.Id),
                ("organisation", $"{urgent.Organisation.Id}"),
                ("since", members.Min(row => row.OpenedOn).ToIso()),
                ("until", members.Max(row => row.OpenedOn).ToIso()),
                ("each", "true")
            ),
        };
    }
}
