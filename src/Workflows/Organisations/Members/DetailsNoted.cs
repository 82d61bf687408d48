using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>A case passes details on to the person's record. A detail that is null stays as it is.</summary>
/// <param name="Education">any text, or the id of a level such as <c>upper-secondary</c></param>
public sealed record DetailsNoted(
    [property: JsonRequired] DateOnly From,
    string? Phone = null,
    string? Address = null,
    string? NativePlace = null,
    string? Occupation = null,
    string? Workplace = null,
    string? Education = null,
    string? Qualification = null,
    string? PoliticalTraining = null,
    string? Religion = null
) : MemberEffect
{
    public override string? FindRefusal(MemberRecord record) => null;

    private protected override MemberRecord ApplyUnchecked(MemberRecord record)
    {
        Dictionary<string, string?> noted = new()
        {
            [MemberDetails.Phone] = Phone,
            [MemberDetails.Address] = Address,
            [MemberDetails.NativePlace] = NativePlace,
            [MemberDetails.Occupation] = Occupation,
            [MemberDetails.Workplace] = Workplace,
            [MemberDetails.Education] = Education is null ? null : EducationLevels.NameOf(Education),
            [MemberDetails.Qualification] = Qualification,
            [MemberDetails.PoliticalTraining] = PoliticalTraining,
            [MemberDetails.Religion] = Religion,
        };
        var details = record.Details;
        foreach (var (id, value) in noted.Where(detail => detail.Value is not null))
            details = details.With(id, value);
        return record with { Details = details };
    }
}
