using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Applies a corrected form to the subject's data in the register and in the case.</summary>
public static class SubjectCorrections
{
    /// <summary>Returns the subject of a case as the effects of a correction leave it.</summary>
    public static Subject Apply(Subject subject, IEnumerable<RegisterEffect> effects) =>
        effects.Where(effect => effect.Of is null).Aggregate(subject, Apply);

    /// <summary>
    /// Returns the effect that corrects a wrong one; null if more than personal details, the mentor or the member
    /// record differ.
    /// </summary>
    internal static MemberEffect? FindCorrectingEffect(MemberEffect wrong, MemberEffect right) =>
        (wrong, right) switch
        {
            _ when (wrong.Of ?? right.Of) is not null => null,
            (PersonBecameApplicant original, PersonBecameApplicant corrected)
                when original.Cell == corrected.Cell && original.From == corrected.From => DetailsOf(corrected)
                .OnlyChangedFrom(DetailsOf(original)),
            (MovedIn original, MovedIn corrected) when WithoutDetails(original) == WithoutDetails(corrected) =>
                DetailsOf(corrected).OnlyChangedFrom(DetailsOf(original)),
            // the correct mentor replaces the wrong one from the earlier date
            (HelperAssigned original, HelperAssigned corrected) => corrected with
            {
                From = original.From < corrected.From ? original.From : corrected.From,
            },
            (MemberRecordMade original, MemberRecordMade corrected) when original.From == corrected.From => corrected,
            _ => null,
        };

    private static Subject Apply(Subject subject, RegisterEffect effect)
    {
        if (effect is HelperAssigned assigned)
            return subject with { Facts = subject.Facts with { Helper = assigned.Helper } };
        if (effect is not DetailsCorrected details)
            return subject;
        var facts = details.BirthDate is { } born
            ? subject.Facts with
            {
                BirthDate = born,
                BirthKnown = KnownPart.Day,
            }
            : subject.Facts;
        return subject with { Name = details.Name ?? subject.Name, Facts = facts };
    }

    private static DetailsCorrected DetailsOf(PersonBecameApplicant entry) =>
        new(entry.From, entry.Name, entry.BirthDate, entry.Sex, entry.Ethnicity);

    private static DetailsCorrected DetailsOf(MovedIn entry) =>
        new(entry.From, entry.Name, entry.BirthDate, entry.Sex, entry.Ethnicity);

    private static MovedIn WithoutDetails(MovedIn entry) =>
        entry with
        {
            Name = null,
            BirthDate = null,
            Sex = null,
            Ethnicity = null,
        };
}
