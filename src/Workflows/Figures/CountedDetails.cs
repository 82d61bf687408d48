using System.Collections.Concurrent;
using Procedures.Organisations;

namespace Procedures.Figures;

/// <summary>The lines of the forms in which a member's details count. Null: the value is missing or not understood.</summary>
internal sealed record CountedDetails(string? Work, string? Schooling, string? Degree, string? Theory, string? Religion)
{
    public const string HasDegree = "degree",
        UpperSecondary = "upper";
    private const string None = "none";

    private static readonly DetailWords Occupations = new(MemberDetails.Occupation),
        Schools = new("schooling"),
        Qualifications = new(MemberDetails.Qualification),
        Theories = new(MemberDetails.PoliticalTraining),
        Religions = new(MemberDetails.Religion);

    /// <summary>There are few combinations, so a province's members share them.</summary>
    private static readonly ConcurrentDictionary<CountedDetails, CountedDetails> Shared = new();

    /// <summary>Returns null for a member without details.</summary>
    public static CountedDetails? From(DetailValues details)
    {
        if (details.Lines is null)
            return null;
        // Many lists have one column for the highest level reached. A degree requires upper secondary school.
        var education = details[MemberDetails.Education];
        var degree =
            Qualifications.LineOf(education) is HasDegree
                ? HasDegree
                : Qualifications.LineOf(details[MemberDetails.Qualification] ?? education);
        var counted = new CountedDetails(
            Occupations.LineOf(details[MemberDetails.Occupation]),
            Schools.LineOf(education) ?? (degree is HasDegree ? UpperSecondary : null),
            degree,
            Theories.LineOf(details[MemberDetails.PoliticalTraining]),
            Religions.LineOf(details[MemberDetails.Religion])
        );
        return Shared.GetOrAdd(counted, counted);
    }

    public static bool IsNoReligion(string typed) => Religions.LineOf(typed) == None;
}
