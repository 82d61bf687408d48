using System.Text.Json.Serialization;

namespace Procedures.Organisations;

/// <summary>
/// A form that entered a person in the register was corrected. The corrected details apply from the day of that entry.
/// A detail that is null stays as it is.
/// </summary>
public sealed record DetailsCorrected(
    [property: JsonRequired] DateOnly From,
    string? Name = null,
    DateOnly? BirthDate = null,
    string? Sex = null,
    string? Ethnicity = null
) : MemberEffect
{
    public override string? FindRefusal(MemberRecord record) => null;

    /// <summary>Keeps only the details that differ from the wrong ones.</summary>
    internal DetailsCorrected OnlyChangedFrom(DetailsCorrected wrong) =>
        new(
            From,
            Name == wrong.Name ? null : Name,
            BirthDate == wrong.BirthDate ? null : BirthDate,
            Sex == wrong.Sex ? null : Sex,
            Ethnicity == wrong.Ethnicity ? null : Ethnicity
        );

    private protected override MemberRecord ApplyUnchecked(MemberRecord record) =>
        record with
        {
            Name = Name ?? record.Name,
            BirthDate = BirthDate ?? record.BirthDate,
            BirthKnown = BirthDate is null ? record.BirthKnown : KnownPart.Day,
            Sex = Sex ?? record.Sex,
            Ethnicity = Ethnicity ?? record.Ethnicity,
        };
}
